package repro

import (
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A witness is a scenario whose own seeds make it fail, and what is known of that run.
type witness struct {
	*scenario.Scenario
	acted  []time.Duration // when each step did, as far as the run got
	length time.Duration
	text   string // of the failure
}

func witnessOf(s *scenario.Scenario, o wire.Outcome) witness {
	s.Run = o.Played.Hash
	return witness{s, o.Played.Acted, time.Duration(o.Played.Digest.Length), o.Text}
}

// before returns when step i began to wait.
func (w witness) before(i int) time.Duration {
	if i = min(i, len(w.acted)); i == 0 {
		return 0
	}
	return w.acted[i-1]
}

// span returns how long the steps from i until j took.
func (w witness) span(i, j int) time.Duration { return w.before(j) - w.before(i) }

// common returns how many steps two scenarios begin with alike.
func common(a, b *scenario.Scenario) (n int) {
	for n < min(len(a.Steps), len(b.Steps)) && a.Steps[n].Seed == b.Steps[n].Seed && a.Steps[n].String() == b.Steps[n].String() {
		n++
	}
	return n
}
