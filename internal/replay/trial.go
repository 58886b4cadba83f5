package replay

import (
	"context"
	"iter"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Brancher is a Player that can also continue runs from the snapshots of earlier ones. The
// outcomes are the same either way, so snapshots change what shrinking costs and not its result.
type Brancher interface {
	Player
	Branches(ctx context.Context, trials iter.Seq[Trial]) iter.Seq2[wire.Outcome, error]
}

// A Trial is a run that may continue from a snapshot.
type Trial struct {
	Input []byte
	wire.Shortcut
	Group int // trials of one group share a process, and so its snapshots
}

// A witness is a scenario whose own seeds make it fail, and the times of that run.
type witness struct {
	*scenario.Scenario
	acted  []time.Duration // when each step did, as far as the run got
	length time.Duration
}

func witnessOf(s *scenario.Scenario, o wire.Outcome) witness {
	s.Run = o.Played.Hash
	return witness{s, o.Played.Acted, time.Duration(o.Played.Digest.Length)}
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

// Reseeded returns s with other seeds for the steps from i on. Each salt gives different ones.
func Reseeded(s *scenario.Scenario, i int, salt uint64) *scenario.Scenario {
	c := s.Clone()
	for ; i < len(c.Steps); i++ {
		c.Steps[i].Seed = 1000*salt + uint64(i)
	}
	return c
}
