//go:build go1.27

package feature

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// newStagedTable has the suspicion x with three stages, and y with one.
func newStagedTable() *Table {
	stage := new(probe.Stage)
	return New(Config{Topics: []Topic{
		{Name: "role", Weight: 1, Written: true},
		{Name: "x/1", Weight: 1, Written: true, Suspicion: "x", Passed: 1, Stage: stage, Node: "n"},
		{Name: "x/2", Weight: 1, Written: true, Suspicion: "x", Passed: 2, Stage: stage, Place: []string{"role"}},
		{Name: "x/3", Weight: 1, Written: true, Suspicion: "x", Passed: 3, Completes: true, Stage: stage},
		{Name: "y/1", Weight: 1, Written: true, Suspicion: "y", Passed: 1, Completes: true, Stage: stage},
	}})
}

func TestOpenSuspicionsAndFurtherStagesArePreferred(t *testing.T) {
	table, rng := newStagedTable(), mutate.NewRNG(testseed.Of(1), 0, 0)
	trial{steps: 1, cost: 100}.play(table, role("leader"))
	if suspicion, f := table.PickStage(rng); suspicion == "" || f != nil {
		t.Fatalf("no stage is passed, and it picks %q and %v", suspicion, f)
	}
	trial{steps: 1, cost: 100}.play(table, probe.NamedVisit{Name: "x/1"}, probe.NamedVisit{Name: "x/2"}, probe.NamedVisit{Name: "y/1"})
	picks := map[string]int{}
	for range 10000 {
		name, f := table.PickStage(rng)
		if f != nil {
			name = f.Topic.Name
		}
		picks[name]++
	}
	for name, want := range map[string]int{"x": 2000, "x/1": 1500, "x/2": 4500, "y": 500, "y/1": 1500} {
		if got := picks[name]; got < want-400 || got > want+400 {
			t.Errorf("%s is picked %d times, want about %d", name, got, want)
		}
	}
}

func TestAStageKeepsAWayForEachSeed(t *testing.T) {
	var f Feature
	offer := func(seed uint64, cost float64) bool {
		return f.addWay(&Entry{Run: &Run{Scenario: &scenario.Scenario{Seed: seed}}, Waits: true, cost: cost})
	}
	for seed := range uint64(maxWays) {
		if !offer(seed, float64(100*(1+seed))) {
			t.Fatalf("the way with seed %d is refused, since it costs more than those before", seed)
		}
	}
	if offer(0, 101) || !offer(0, 99) || offer(maxWays, 1) {
		t.Error("want only the cheaper way of a seed, and no further seed while the ways are untried")
	}
	f.ways[2].tries = wornTries
	if !offer(maxWays, 1000) || f.ways[2].Seed != maxWays {
		t.Error("a way that has been tried does not make room")
	}
}

func TestARunKnowsItsNextStage(t *testing.T) {
	table := newStagedTable()
	trial{steps: 1, cost: 100}.play(table, probe.NamedVisit{Name: "x/1"}, probe.NamedVisit{Name: "y/1"})
	if x, y := table.NextStage("x"), table.NextStage("y"); x.Name != "x/2" || y != nil {
		t.Errorf("after the first stages come %v and %v, want x/2 and none", x, y)
	}
	table.Begin(nil)
	if _, known := table.ServerOf("x", "n"); known || table.NextStage("x").Name != "x/1" {
		t.Errorf("a new cluster waits for %s, and knows n: %v", table.NextStage("x").Name, known)
	}
	table.Begin(table.All(Written)[0])
	if _, known := table.ServerOf("x", "n"); !known || table.NextStage("x").Name != "x/2" {
		t.Errorf("a run from x/1 waits for %s, and knows n: %v", table.NextStage("x").Name, known)
	}
}

func TestTheWayToAPlaceIsNearItsStage(t *testing.T) {
	table, rng := newStagedTable(), mutate.NewRNG(testseed.Of(1), 0, 0)
	trial{steps: 1, cost: 100}.play(table, role("leader"), probe.NamedVisit{Name: "x/1"})
	if f := table.PickNear(rng, table.named["x/2"]); f == nil || f.Topic.Name != "role" {
		t.Errorf("near x/2 is %v, want its place", f)
	}
	if f := table.PickNear(rng, table.named["x/3"]); f != nil {
		t.Errorf("near x/3 is %v, want nothing", f.Trigger)
	}
}
