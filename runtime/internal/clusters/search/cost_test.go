//go:build go1.27

package search

import (
	"bytes"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// costlyStore returns a cluster that takes long to start. Its runs are long too, since their length follows that.
func costlyStore() *testcluster.Cluster {
	model := testcluster.Store()
	model.Spec.Startup = 15 * time.Second
	model.Spec.Clients = true
	model.Snapshots = true
	model.Codecs = true
	return model
}

func withoutShortRuns(c *Config) { c.Without = []string{"short"} }

func TestShortRunsAreCheaper(t *testing.T) {
	const runs = 200
	short := start(t, costlyStore(), 1).run(runs)
	long := start(t, costlyStore(), 1, withoutShortRuns).run(runs)
	if short.usual > long.usual/2 {
		t.Errorf("a run costs %.0f, and %.0f without short runs", short.usual, long.usual)
	}
	if n := short.stats.Branches; n < runs/2 {
		t.Errorf("%d of %d runs begin at a snapshot", n, runs)
	}
}

func TestShortRunsLeaveRoomForOtherRuns(t *testing.T) {
	const opening, runs = 50, 1000
	model := costlyStore()
	seeds := map[uint64]bool{}
	settings := map[string]bool{}
	var early, busy int
	for _, r := range start(t, model, 1).run(runs).played[opening:] {
		if r.Arm != "random" {
			continue
		}
		seeds[r.Scenario.Seed] = true
		settings[r.Scenario.Set.String()] = true
		if r.Scenario.Steps[0].At < model.Spec.Startup {
			early++
		}
		if r.Scenario.Think < 50*time.Millisecond {
			busy++
		}
	}
	if len(seeds) < 20 || len(settings) < 2 || early == 0 || busy == 0 {
		t.Errorf("%d seeds, %d settings, %d runs with early faults and %d with much load", len(seeds), len(settings), early, busy)
	}
}

func TestRunsShareFewSeedsWithoutSnapshots(t *testing.T) {
	model := costlyStore()
	model.Snapshots = false
	runs := map[uint64]int{}
	for _, r := range start(t, model, 1).run(100).played {
		if r.Arm == "random" {
			runs[r.Scenario.Seed]++
		}
		if n := runs[r.Scenario.Seed]; n > 3 {
			t.Fatalf("%d runs have one seed", n)
		}
	}
}

func TestCheapClustersHaveNoShortRuns(t *testing.T) {
	const runs = 100
	want := start(t, testcluster.Store(), 1, withoutShortRuns).run(runs).played
	for i, got := range start(t, testcluster.Store(), 1).run(runs).played {
		if !bytes.Equal(got.Scenario.Format(), want[i].Scenario.Format()) {
			t.Fatalf("run %d is\n%s\nand without short runs\n%s", i+1, got.Scenario.Format(), want[i].Scenario.Format())
		}
	}
}

func TestCostlyOperationsAreCalledLess(t *testing.T) {
	calls := func(cost float64) int {
		model := costlyStore()
		model.RequestCosts = map[string]float64{"Compact": cost}
		return start(t, model, 1).run(400).count(func(s *scenario.Step) bool { return s.Name == "Compact" })
	}
	cheap := calls(10)
	costly := calls(50_000)
	if costly == 0 || costly > cheap*2/3 {
		t.Errorf("%d calls of a costly operation, and %d of a cheap one", costly, cheap)
	}
}
