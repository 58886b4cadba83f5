//go:build go1.27

package edit

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Steps returns s with a change to some of its steps.
func Steps(s *scenario.Scenario, change func(*scenario.Step), steps ...int) *scenario.Scenario {
	c := s.Clone()
	for _, i := range steps {
		change(&c.Steps[i])
	}
	return c
}

// WithSeed returns s with another seed.
func WithSeed(s *scenario.Scenario, seed uint64) *scenario.Scenario {
	c := s.Clone()
	c.Seed = seed
	return c
}

// Reseeded returns s with other seeds for the steps from i on, which count from base. Its run is that of s until
// step i.
func Reseeded(s *scenario.Scenario, i int, base uint64) *scenario.Scenario {
	c := s.Clone()
	for ; i < len(c.Steps); i++ {
		c.Steps[i].Seed = base + uint64(i)
	}
	return c
}

// Without returns s without the actions of some steps. Their cues and seeds stay, so that the other steps keep
// their times and targets, and the runs are equal up to the first removed action.
func Without(s *scenario.Scenario, steps ...int) *scenario.Scenario {
	if s.IsForNodes() { // nodes have no clients whose pace a fault would change
		return Steps(s, func(step *scenario.Step) {
			step.Action = Wait
			step.Achieved = 0
		}, steps...)
	}
	return Steps(s, disarm, steps...)
}

// WithoutFunc is like [Without], for the steps that gone selects.
func WithoutFunc(s *scenario.Scenario, gone func(i int, step scenario.Step) bool) *scenario.Scenario {
	return Without(s, slices.DeleteFunc(Acting(s), func(i int) bool { return !gone(i, s.Steps[i]) })...)
}

// Faultless returns s without the faults among its steps.
func Faultless(s *scenario.Scenario) *scenario.Scenario {
	return Without(s, Where(s, IsFault)...)
}

// momentary are the verbs that take no duration.
var momentary = []scenario.Verb{scenario.Wait, scenario.Start, scenario.Delay, scenario.Reset, scenario.Heal, scenario.Do, scenario.View}

// openTime is how long a fault without a duration lasts at least.
const openTime = 2 * time.Second

// disarm takes the effect from a step. A step with a duration becomes a partition that cuts no link. The clients
// then work for as long as they did before, and still slow down during an outage.
func disarm(s *scenario.Step) {
	lasts := s.For
	switch {
	case s.When.Window():
		lasts, s.When, s.Delay = s.When.Until-s.At, nil, 0
	case slices.Contains(momentary, s.Verb):
		lasts = 0
	case lasts == scenario.Ever:
		lasts = openTime
	}
	s.Action = scenario.Action{}
	if lasts != 0 {
		clients := scenario.Machines(scenario.Clients)
		s.Action = scenario.Action{Verb: scenario.Partition, Target: clients, Other: clients, For: lasts}
	}
}

// Killed returns s with plain kills in place of the crashes at some steps. Nodes still crash at the same call.
func Killed(s *scenario.Scenario, steps ...int) *scenario.Scenario {
	return Steps(s, func(step *scenario.Step) {
		step.Action = scenario.Action{Verb: scenario.Kill, Target: step.Target, For: step.For, Before: step.Before, Met: step.Met}
	}, steps...)
}

// Lossless returns a scenario of nodes in which the messages that a step loses are only late.
func Lossless(s *scenario.Scenario, step int) *scenario.Scenario {
	c := s.Clone()
	switch losing := &c.Steps[step]; losing.Verb {
	case scenario.Lose:
		if losing.Verb = scenario.Postpone; losing.Everything { // only a link can keep all
			losing.Action = scenario.Action{Verb: scenario.Hold, Target: losing.Target, Other: losing.Other, For: scenario.Open}
		}
	case scenario.Block:
		losing.Verb = scenario.Hold
	case scenario.Partition:
		losing.Verb = scenario.Hold
		back := scenario.Step{Relative: true, AtOnce: true, Action: losing.Action}
		back.Target, back.Other = back.Other, back.Target
		c.Steps = slices.Insert(c.Steps, step+1, back)
	}
	return c
}

// Delayed returns s with the actions of some steps later by a time. Each of them also delays the steps after it.
func Delayed(s *scenario.Scenario, by time.Duration, steps ...int) *scenario.Scenario {
	c := s.Clone()
	for _, i := range steps {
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
	}
	return c
}

// Shifted returns s with the action of step i alone moved by a time, or nil if it cannot be moved there.
func Shifted(s *scenario.Scenario, by time.Duration, i int) *scenario.Scenario {
	c := s.Clone()
	step := &c.Steps[i]
	at := &step.At
	if step.When != nil {
		at = &step.Delay
	}
	*at += by
	if *at < 0 || step.Verb == scenario.Delay || step.Verb == scenario.Join {
		return nil
	}
	return c
}

// Moved returns s with the actions of some steps at the cues of others, whose own actions they replace.
func Moved(s *scenario.Scenario, from, to []int) *scenario.Scenario {
	c := Without(s, from...)
	for k, i := range to {
		step := s.Steps[from[min(k, len(from)-1)]]
		c.Steps[i].Action, c.Steps[i].Outage = step.Action, step.Outage
	}
	return c
}

// Prefix returns a scenario that ends after n steps.
func Prefix(s *scenario.Scenario, n int) *scenario.Scenario {
	c := s.Clone()
	c.Steps = c.Steps[:n]
	return c
}

// Deleted returns s without step i. Unlike [Without], it also removes the time for which that step waits.
func Deleted(s *scenario.Scenario, i int) *scenario.Scenario {
	c := s.Clone()
	c.Steps = slices.Delete(c.Steps, i, i+1)
	return c
}
