package shrinker

import (
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// election records b being elected at one second, a hot state, and each timed step.
func election(s *scenario.Scenario) (records []wire.Record) {
	records = []wire.Record{
		{At: time.Second, Kind: wire.Changed, Machine: "b", Name: "role", Text: "Leader"},
		{At: 1001 * time.Millisecond, Kind: wire.Capped, Machine: "b", Name: "ticks"},
		{At: 1002 * time.Millisecond, Kind: wire.Visited, Machine: "b", Name: "ticks"},
	}
	last := time.Duration(0)
	for i, step := range s.Steps {
		switch {
		case step.When != nil:
			last = time.Second + visit.Reaction + step.Delay
		case step.Relative:
			last += step.At
		default:
			last = step.At
		}
		records = append(records, wire.Record{At: last, Kind: wire.Acted, Step: i})
	}
	return records
}

const found = `ijongo scenario 3 for a cluster
seed 77
at 500ms: wait, seed 3
at 700ms: pause c for 1ms
at 1.00522s: partition b from a c for 1s
at 1.30522s: kill a for 1s`

// With the waits, one seed fails. Without them another one does, among few.
func TestShrinkFindsAnotherSeed(t *testing.T) {
	m := &model{visits: election, run: func(s *scenario.Scenario) wire.Outcome {
		if len(s.Steps) == 4 && s.Seed == 77 || len(s.Steps) == 3 && s.Steps[0].Verb != scenario.Wait && s.Seed == uint64(lab.Trial)+30 {
			return outcome("lost")
		}
		return outcome("")
	}}
	got := m.shrink(t, parse(found))
	if len(got.Steps) != 3 || got.Seed != uint64(lab.Trial)+30 || got.Fails != 0 {
		t.Errorf("got\n%s", got.Format())
	}
}

func TestShrink(t *testing.T) {
	for name, test := range map[string]struct {
		lucky func(trigger bool, seed uint64) bool
		want  string
		fails int
	}{
		"a state makes it reliable": {
			func(trigger bool, seed uint64) bool { return trigger || seed == 77 },
			"[when role becomes Leader: partition it from peers for 1s after 300ms: kill a for 1s]", 20,
		},
		"the instant fails with more seeds": {
			func(trigger bool, seed uint64) bool { return seed == 77 || !trigger && seed%2 == 0 },
			"[at 1.01s: partition b from a c for 1s at 1.31s: kill a for 1s]", 10,
		},
	} {
		m := &model{visits: election, run: func(s *scenario.Scenario) wire.Outcome {
			steps := fmt.Sprint(s.Steps)
			if strings.Contains(steps, "partition") && strings.Contains(steps, "kill") && test.lucky(strings.Contains(steps, "when"), s.Seed) {
				return outcome("lost")
			}
			return outcome("")
		}}
		got := m.shrink(t, parse(found))
		if fmt.Sprint(got.Steps) != test.want || got.Fails != test.fails || got.Seeds != shrink.RateSeeds {
			t.Errorf("%s:\n%s", name, got.Format())
		}
		if most := 320; m.runs > most {
			t.Errorf("%s: %d runs, want at most %d", name, m.runs, most)
		}
	}
}
