package schedule

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

func TestExceeds(t *testing.T) {
	const clients, a, b, db = 1, 2, 4, 8
	c := &Spec{Machines: []string{"a", "b", "db"}, Faults: fault.Kill | fault.Cut, Own: map[string]fault.Class{"db": fault.Pause}, MostDown: 1}
	type move struct {
		verb      scenario.Verb
		from, to  uint64
		at, until int64
	}
	for name, test := range map[string]struct {
		moves []move
		want  bool
	}{
		"one after the other":    {[]move{{scenario.Kill, a, 0, 1, 5}, {scenario.Kill, b, 0, 5, 9}}, false},
		"one machine twice":      {[]move{{scenario.Kill, a, 0, 1, 5}, {scenario.Kill, a, 0, 2, 9}}, false},
		"two together":           {[]move{{scenario.Kill, a, 0, 1, 5}, {scenario.Pause, db, 0, 4, 9}}, true},
		"another kind":           {[]move{{scenario.PowerCut, a, 0, 1, 5}}, true},
		"a machine's own faults": {[]move{{scenario.Kill, db, 0, 1, 5}}, true},
		"a link":                 {[]move{{scenario.Kill, a, 0, 1, 5}, {scenario.Block, b, clients | a, 1, 5}}, false},
		"a link that is spared":  {[]move{{scenario.Block, a, db, 1, 5}}, true},
	} {
		var steps []scenario.Step
		injected := []abi.Fault{{Kind: abi.Reseed, From: clients | a | b | db}}
		for i, m := range test.moves {
			steps = append(steps, scenario.Step{Action: scenario.Action{Verb: m.verb}})
			injected = append(injected, abi.Fault{Kind: fault.Moves[m.verb].Kind, From: m.from, To: m.to, At: m.at, Until: m.until, Step: int64(i)})
		}
		if got := c.Exceeds(steps, injected); got != test.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestGrace(t *testing.T) {
	c := &Spec{Machines: []string{"a"}, Faults: fault.Stop, Grace: 20 * time.Second}
	r, stops := mutate.NewRNG(testseed.Of(1), 0, 0), 0
	for i := 0; i < 50; i++ {
		if s := c.Draw(r, 1, State{Now: time.Second}); s.Verb == scenario.Stop {
			if stops++; s.By != c.Grace {
				t.Errorf("drawn: %v", s)
			}
		}
	}
	if stops == 0 {
		t.Error("no stop was drawn")
	}
	for within, want := range map[time.Duration]bool{0: true, time.Second: true, c.Grace: false} {
		if got := c.Exceeds([]scenario.Step{{Action: scenario.Action{Verb: scenario.Stop, By: within}}}, nil); got != want {
			t.Errorf("a stop within %v exceeds the limits: %v", within, got)
		}
	}
}
