package cause

import (
	"context"
	"iter"
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// IsFault reports whether a step does anything but wait or call an operation.
func IsFault(s scenario.Step) bool {
	return acts(s) && s.Verb != scenario.Do && s.Verb != scenario.View
}

// acts reports whether a step is neither a wait nor [inert].
func acts(s scenario.Step) bool {
	clients := []string{scenario.Clients}
	return s.Verb != scenario.Wait && !(slices.Equal(s.Target.Names, clients) && slices.Equal(s.Other.Names, clients))
}

// triggered reports whether a step waits for a state, and has no window.
func triggered(s scenario.Step) bool { return s.When != nil && !s.When.Window() }

// repeats reports whether two steps make the same move, at the same state or at none.
func repeats(a, b scenario.Step) bool {
	state := func(s scenario.Step) (none scenario.State) {
		if s.When == nil {
			return none
		}
		return scenario.State{Kind: s.When.Kind, Name: s.When.Name, Value: s.When.Value}
	}
	return a.Verb == b.Verb && moveOf(a).Operation == moveOf(b).Operation && state(a) == state(b)
}

// firstSeed is beyond the seeds by which a scenario was shrunk, so that rates are not biased by that choice.
const firstSeed = 1 << 20

// withSeed returns s with the nth of some other seeds.
func withSeed(s *scenario.Scenario, n int) *scenario.Scenario {
	c := *s
	c.Seed = firstSeed + uint64(n)
	return &c
}

// reseeded returns s with the nth of some other seeds for the steps from i on.
func reseeded(s *scenario.Scenario, i, n int) *scenario.Scenario {
	c := s.Clone()
	for ; i < len(c.Steps); i++ {
		c.Steps[i].Seed = firstSeed + uint64(n*scenario.MaxSteps+i)
	}
	return c
}

// Without returns s without the actions of the steps that gone selects. Their cues and seeds stay, so that
// the other steps keep their times and targets, and the runs are equal up to the first removed action.
func Without(s *scenario.Scenario, gone func(i int, step scenario.Step) bool) *scenario.Scenario {
	c := s.Clone()
	for i, step := range c.Steps {
		if gone(i, step) {
			c.Steps[i] = inert(step)
		}
	}
	return c
}

// momentary are the verbs that take no duration.
var momentary = []scenario.Verb{scenario.Wait, scenario.Start, scenario.Delay, scenario.Reset, scenario.Heal, scenario.Do, scenario.View}

// openTime is how long a fault without a duration lasts at least.
const openTime = 2 * time.Second

// inert returns a step that has the cue of s and no effect. If s has a duration, the result is a partition
// that cuts no link. The clients then work for as long as they did with s, and still slow down during an
// outage.
func inert(s scenario.Step) scenario.Step {
	lasts := s.For
	switch {
	case s.When.Window():
		lasts, s.When, s.Delay = s.When.Until-s.At, nil, 0
	case slices.Contains(momentary, s.Verb):
		lasts = 0
	case lasts == scenario.Ever:
		lasts = openTime
	}
	s.Action = (scenario.Action{})
	if lasts != 0 {
		clients := scenario.Machines(scenario.Clients)
		s.Action = scenario.Action{Verb: scenario.Partition, Target: clients, Other: clients, For: lasts}
	}
	return s
}

// These constants bound the time by which an action is moved away from its state.
const (
	leastAway = 100 * time.Millisecond
	mostAway  = 2 * time.Second
)

// away returns the time by which the nth run moves an action away from its state. It uses multiples of the
// golden ratio, which are evenly spread however many are taken, and do not keep hitting a periodic state.
func away(n int) time.Duration {
	_, share := math.Modf(float64(n+1) * math.Phi)
	return (leastAway + time.Duration(share*float64(mostAway-leastAway))).Round(time.Microsecond)
}

// delayed returns s with each action of n later by the given time.
func (n Need) delayed(s *scenario.Scenario, by time.Duration) *scenario.Scenario {
	for _, i := range n.Steps() {
		s = delayed(s, i, by)
	}
	return s
}

// delayed returns s with the action of step i, and the steps after it, later by the given time.
func delayed(s *scenario.Scenario, i int, by time.Duration) *scenario.Scenario {
	c := s.Clone()
	for j := i; j < len(c.Steps); j++ {
		switch step := &c.Steps[j]; {
		case step.When.Window():
			step.At, step.When.Until = max(step.At+by, 0), max(step.When.Until+by, 0)
		case step.When != nil && j == i:
			step.Delay += by
		case step.When == nil && (j == i || !step.Relative):
			step.At = max(step.At+by, 0)
		}
	}
	return c
}

// advanced returns s with the actions of n moved to the cues of the earlier need to, whose own actions they
// replace.
func (n Need) advanced(s *scenario.Scenario, to Need) *scenario.Scenario {
	from, cues := n.Steps(), to.Steps()
	c := Without(s, func(j int, _ scenario.Step) bool { return slices.Contains(from, j) })
	for k, i := range cues {
		step := s.Steps[from[min(k, len(from)-1)]]
		c.Steps[i].Action, c.Steps[i].Outage = step.Action, step.Outage
	}
	return c
}

// killing returns s with plain kills in place of the crashes of a need.
func (n Need) killing(s *scenario.Scenario) *scenario.Scenario {
	c := s.Clone()
	for _, i := range n.Steps() {
		c.Steps[i].Action = scenario.Action{Verb: scenario.Kill, Target: s.Steps[i].Target, For: s.Steps[i].For}
	}
	return c
}

// vary returns the nth run of a variation s of the scenario, with the seeds by which the need is measured.
func (n Need) vary(s *scenario.Scenario, run int) *scenario.Scenario {
	if n.Near {
		return reseeded(s, n.Step, run)
	}
	return withSeed(s, run)
}

// branches makes the first runs of a series. The nth run of each series goes to the same process,
// which has the snapshots of its seed.
func branches(ctx context.Context, r repro.Runner, runs int, of series, shared int) iter.Seq2[wire.Outcome, error] {
	return r.Branches(ctx, func(yield func([]byte, wire.Shortcut) bool) {
		for n := range runs {
			if !yield(of(n).Format(), wire.Shortcut{Shared: shared}) {
				return
			}
		}
	})
}
