//go:build go1.27

package feature

import (
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
)

// newStagedTable has the suspicion x with three stages, and y with one.
func newStagedTable() *Table {
	return New(Config{Topics: []Topic{
		{Name: "role", Weight: 1, Written: true},
		{Name: "x/1", Weight: 1, Written: true, Suspicion: "x", Passed: 1},
		{Name: "x/2", Weight: 1, Written: true, Suspicion: "x", Passed: 2},
		{Name: "x/3", Weight: 1, Written: true, Suspicion: "x", Passed: 3, Completes: true},
		{Name: "y/1", Weight: 1, Written: true, Suspicion: "y", Passed: 1, Completes: true},
	}})
}

func TestOpenSuspicionsAndFurtherStagesArePreferred(t *testing.T) {
	table, rng := newStagedTable(), mutate.NewRNG(testseed.Of(1), 0, 0)
	trial{steps: 1, cost: 100}.play(table, role("leader"))
	if f := table.PickStage(rng); f != nil {
		t.Fatalf("no stage is passed, and it picks %v", f.Trigger)
	}
	trial{steps: 1, cost: 100}.play(table, ijon.NamedVisit{Name: "x/1"}, ijon.NamedVisit{Name: "x/2"}, ijon.NamedVisit{Name: "y/1"})
	picks := map[string]int{}
	for range 10000 {
		picks[table.PickStage(rng).Topic.Name]++
	}
	for name, want := range map[string]int{"x/1": 1600, "x/2": 6400, "y/1": 2000} {
		if got := picks[name]; got < want-400 || got > want+400 {
			t.Errorf("%s is picked %d times, want about %d", name, got, want)
		}
	}
}

func TestTheWaysToAStageTakeTurns(t *testing.T) {
	table, rng := newStagedTable(), mutate.NewRNG(testseed.Of(1), 0, 0)
	for steps := 1; steps <= 6; steps++ { // each costs more than those before
		trial{steps: steps, cost: 100}.play(table, ijon.NamedVisit{Name: "x/1"})
	}
	lengths := func() (sum int) {
		for range 12 {
			sum += table.PickStage(rng).Entry.Length
		}
		return sum
	}
	if got := lengths(); got != 3*(1+2+3+4) {
		t.Errorf("twelve ways have %d steps, want those of the first four, three times each", got)
	}
	f := table.All(Written)[0]
	table.Charge(f, f.Entry, Try{Missed: true})
	missed := f.Entry.Length
	if got := lengths(); got != 4*(1+2+3+4-missed) {
		t.Errorf("twelve ways have %d steps, after that of %d steps has missed the stage", got, missed)
	}
}
