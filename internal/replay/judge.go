package replay

import (
	"context"
	"iter"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Player runs inputs in a cluster harness, as a campaign.Runner does.
type Player interface {
	Each(ctx context.Context, inputs iter.Seq[[]byte], trace bool) iter.Seq2[wire.Outcome, error]
	Census(ctx context.Context, input []byte) (wire.Outcome, error)
}

// A Result is the verdict on a scenario.
type Result int

const (
	Fails        Result = iota
	Passes              // with each seed, and each step has acted with some
	Inapplicable        // it names what is not there, or no seed got to the last step
	Ineffective         // no seed fails, but a step has had no effect with any
)

// A Verdict is what the runs of a scenario have shown.
type Verdict struct {
	Result
	Seed       uint64       // of the run to show
	Outcome    wire.Outcome // of that run
	Unexpected bool         // it fails, but not as the scenario expects
	Exact      bool         // the run with the scenario's own seed is the recorded one
	Tried      int          // runs, that one included
	Applied    int          // of those that passed, how many got to the last step
	Effective  int          // and of those, in how many all faults had an effect
	Idle       []wire.Idle  // the steps that had none in any of them or, if it Fails, in that run
	Step       int          // if Inapplicable: the furthest that was missed, or -1
	Why        string       // and what is wrong there
	Pos        scenario.Pos
}

// Judge plays a scenario with its own seed, and with up to so many others until one fails
// as expected.
func Judge(ctx context.Context, p Player, s *scenario.Scenario, seeds int) (*Verdict, error) {
	v := &Verdict{Result: Inapplicable, Seed: s.Seed, Step: -1}
	list := append([]uint64{s.Seed}, otherSeeds(s.Seed, 1, seeds)...)
	for o, err := range p.Each(ctx, withSeeds(s, list), false) {
		if err != nil {
			return nil, err
		}
		seed := list[v.Tried]
		if v.Tried++; v.Tried == 1 {
			v.Outcome, v.Exact = o, o.Played != nil && o.Played.Hash == s.Run
		}
		switch {
		case o.Fault != wire.OK && (v.Result != Fails || Expected(s, o)):
			v.Result, v.Seed, v.Outcome, v.Unexpected, v.Idle = Fails, seed, o, !Expected(s, o), nil
			if o.Played != nil {
				v.Idle = o.Played.Idle
			}
			if !v.Unexpected {
				return v, nil
			}
		case o.Fault != wire.OK:
		case o.Played.Refused != nil:
			v.blame(s, o.Played.Refused)
			return v, nil
		case o.Played.Missed != nil:
			v.blame(s, o.Played.Missed)
		default:
			v.pass(o.Played.Idle)
		}
	}
	if Drawn(s) {
		v.Effective = v.Applied
	} else if v.Result == Passes && slices.ContainsFunc(v.Idle, isFault) {
		v.Result = Ineffective
	}
	return v, nil
}

// pass counts a run that has passed, with some steps that had no effect.
func (v *Verdict) pass(idle []wire.Idle) {
	if v.Applied++; !slices.ContainsFunc(idle, isFault) {
		v.Effective++
	}
	switch v.Result {
	case Inapplicable:
		v.Result, v.Idle = Passes, slices.Clone(idle)
	case Passes:
		v.Idle = slices.DeleteFunc(v.Idle, func(before wire.Idle) bool {
			return !slices.ContainsFunc(idle, func(now wire.Idle) bool { return now.Step == before.Step })
		})
	}
}

// Drawn reports whether a scenario is as a search has drawn it: a converted byte input or a
// steered run, never shrunk. Some of its many steps have no effect, and none was meant to have
// one, so it can pass all the same.
func Drawn(s *scenario.Scenario) bool {
	if s.Seeds > 0 || len(s.Machines) == 0 || len(s.Steps) == 0 {
		return false
	}
	last := s.Steps[len(s.Steps)-1]
	return s.Watch || isWait(last) && last.Seed == 0
}

func isFault(i wire.Idle) bool { return !i.Repair }

// blame keeps the mistake of the furthest step. Its position is in the formatted text that
// was played, and is moved to where the step stands in the user's.
func (v *Verdict) blame(s *scenario.Scenario, m *wire.Mistake) {
	played, err := scenario.Parse(s.Format())
	if err != nil {
		v.Why, v.Pos = m.Text, scenario.Pos{Line: 1, Col: 1}
		return
	}
	for i, step := range played.Steps {
		if step.Pos.Line != m.Line || i <= v.Step {
			continue
		}
		v.Step, v.Why, v.Pos = i, m.Text, s.Steps[i].Pos
		own := positions(s.Steps[i])
		for k, pos := range positions(step) {
			if pos.Col == m.Col {
				v.Pos = own[k]
			}
		}
	}
}

// positions returns those of the parts of a step.
func positions(s scenario.Step) []scenario.Pos {
	all := []scenario.Pos{s.Pos, s.Target.Pos, s.Target.State.Pos, s.Other.Pos, s.Other.State.Pos}
	if t := s.When; t != nil {
		all = append(all, t.Pos, t.On.Pos, t.On.State.Pos)
	}
	return all
}

// Expected reports whether a run has the failure that a scenario expects: any, if it names none.
func Expected(s *scenario.Scenario, o wire.Outcome) bool {
	return o.Fault != wire.OK && (strings.Contains(o.Key, s.Expect) || strings.Contains(o.Text, s.Expect) || strings.Contains(o.FormerText(), s.Expect))
}

// The bounds of Enough.
const (
	LeastSeeds = 20
	MostSeeds  = 100
)

// Enough returns how many seeds it takes to miss a failure once in a hundred times, if it
// is as frequent as when the scenario was recorded.
func Enough(s *scenario.Scenario) int {
	if s.Seeds == 0 {
		return LeastSeeds
	}
	rate := (float64(s.Fails) + 0.5) / (float64(s.Seeds) + 1) // neither 0 nor 1
	return min(max(int(math.Ceil(math.Log(0.01)/math.Log1p(-rate))), LeastSeeds), MostSeeds)
}

// otherSeeds returns n seeds from first on, without own.
func otherSeeds(own, first uint64, n int) (seeds []uint64) {
	for seed := first; len(seeds) < n; seed++ {
		if seed != own {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

// WithSeed returns the text of a scenario with another seed.
func WithSeed(s *scenario.Scenario, seed uint64) []byte {
	other := *s
	other.Seed = seed
	return other.Format()
}

func withSeeds(s *scenario.Scenario, seeds []uint64) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for _, seed := range seeds {
			if !yield(WithSeed(s, seed)) {
				return
			}
		}
	}
}
