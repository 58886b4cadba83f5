//go:build go1.27

package edit

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// OrdinaryFault is how long a fault of a search lasts at most, unless it is an outage.
const OrdinaryFault = 4 * time.Second

// scale multiplies *d by factor, if *d is positive. The result is at least a microsecond, and does not grow beyond
// limit.
func scale(d *time.Duration, factor float64, limit time.Duration) {
	if *d > 0 {
		scaled := time.Duration(float64(*d) * factor).Round(time.Microsecond)
		*d = min(max(scaled, time.Microsecond), max(*d, limit))
	}
}

// WithLongerFaults returns the scenario of a cluster with the durations of its faults multiplied by a factor. No
// fault grows beyond what a search may choose, since a correct system need not survive that.
func WithLongerFaults(s *scenario.Scenario, factor float64, longestOutage time.Duration) *scenario.Scenario {
	c := s.Clone()
	for i := range c.Steps {
		step := &c.Steps[i]
		switch {
		case step.Outage:
			scale(&step.For, factor, longestOutage)
		case step.Verb == scenario.Delay:
			scale(&step.By, factor, OrdinaryFault)
		default:
			scale(&step.For, factor, OrdinaryFault)
		}
	}
	return c
}

// isOpen reports whether a step is a fault without a duration.
func isOpen(s scenario.Step) bool {
	return s.For == scenario.Open && !slices.Contains(momentary, s.Verb)
}

// WithLongestFaults returns s with each fault at least as long as [OrdinaryFault]. Faults without a duration get one,
// and a step that would end them comes that much later.
func WithLongestFaults(s *scenario.Scenario) *scenario.Scenario {
	c := s.Clone()
	for _, i := range Acting(s) {
		step := s.Steps[i]
		isShort := 0 < step.For && step.For < OrdinaryFault
		if isOpen(step) || isShort {
			c = lengthened(c, i, OrdinaryFault)
		}
	}
	return c
}

// lengthened returns s with a new duration for the fault at step i. If the fault had no duration, the next heal or
// start would end it, so that step is delayed.
func lengthened(s *scenario.Scenario, i int, to time.Duration) *scenario.Scenario {
	c := Steps(s, func(s *scenario.Step) { s.For = to }, i)
	repair := slices.IndexFunc(s.Steps[i:], func(s scenario.Step) bool { return s.Verb == scenario.Heal || s.Verb == scenario.Start })
	if repair >= 0 && isOpen(s.Steps[i]) {
		return Delayed(c, to, i+repair)
	}
	return c
}

// outageVerbs are the verbs that can make an outage, in which a machine is down or cut off for a long time.
var outageVerbs = []scenario.Verb{scenario.Kill, scenario.PowerCut, scenario.Stop, scenario.Pause, scenario.Partition, scenario.Block}

// OutageStep returns the step that is best made a long outage, or -1. A search makes at most one outage in a run, so
// an existing outage is chosen first. Otherwise it chooses the longest fault that can become an outage.
func OutageStep(s *scenario.Scenario) int {
	best := -1
	var longest time.Duration
	for _, i := range Acting(s) {
		step := s.Steps[i]
		if isOpen(step) {
			step.For = openTime
		}
		canBeOutage := slices.Contains(outageVerbs, step.Verb) && !step.When.Window() && step.Target.Kind != scenario.All
		switch {
		case step.For == scenario.Ever: // the scenario already has a fault that never ends
			return -1
		case step.Outage:
			return i
		case canBeOutage && step.For >= longest:
			best = i
			longest = step.For
		}
	}
	return best
}

// WithOutage returns s with an outage of the given length at step i. Other faults without a duration would last
// throughout the outage, so they get a short duration.
func WithOutage(s *scenario.Scenario, i int, length time.Duration) *scenario.Scenario {
	c := lengthened(s, i, length)
	c.Steps[i].Outage = true
	for j, step := range c.Steps {
		if isOpen(step) {
			c.Steps[j].For = openTime
		}
	}
	return c
}

// WithLongerWaits is like [WithLongerFaults], for the times between the steps.
func WithLongerWaits(s *scenario.Scenario, factor float64) *scenario.Scenario {
	factor = min(factor, largestWaitFactor(s))
	c := s.Clone()
	for i := range c.Steps {
		step := &c.Steps[i]
		scale(&step.At, factor, scenario.MaxDuration)
		scale(&step.Delay, factor, scenario.MaxDuration)
		if step.When.Window() {
			scale(&step.When.Until, factor, scenario.MaxDuration)
		}
	}
	return c
}

// largestWaitFactor returns the factor by which the waits of s may grow. It is at least 1.
func largestWaitFactor(s *scenario.Scenario) float64 {
	limit := time.Minute // for all waits together, because waiting costs CPU time
	var total time.Duration
	for i, step := range s.Steps {
		if step.Relative || step.When != nil {
			total += step.At + step.Delay
		} else {
			total = max(total, step.At)
		}
		if isOpen(step) && i+1 < len(s.Steps) { // longer waits would lengthen this fault too
			limit = OrdinaryFault
		}
	}
	return max(1, float64(limit)/float64(total+1)) // total may be 0
}

// WithWait returns a copy of s with wait inserted before step i. It returns s itself if s has the most steps allowed.
func WithWait(s *scenario.Scenario, i int, wait scenario.Step) *scenario.Scenario {
	if len(s.Steps) >= scenario.MaxSteps {
		return s
	}
	c := s.Clone()
	c.Steps = slices.Insert(c.Steps, i, wait)
	return c
}

// Postponed returns s with all steps later by a time, except for the late starts of machines. Visits before that time
// do not count for any trigger.
func Postponed(s *scenario.Scenario, by time.Duration) *scenario.Scenario {
	first := 0
	for i, step := range s.Steps {
		if step.Verb == scenario.Join {
			first = i + 1
		}
	}
	return Delayed(WithWait(s, first, scenario.Step{Relative: true}), by, first)
}

// Recued returns s with another trigger for step i, and for the later steps that repeat its trigger.
func Recued(s *scenario.Scenario, i int, t *scenario.Trigger) *scenario.Scenario {
	c := s.Clone()
	for j := i; j < len(c.Steps); j++ {
		if step := &c.Steps[j]; j == i || SameTrigger(s.Steps[i], *step) {
			step.When = new(*t)
			step.At = 0
			step.Relative = false
		}
	}
	return c
}

// SameTrigger reports whether both steps have a trigger, and the triggers have the same text.
func SameTrigger(a, b scenario.Step) bool {
	return a.When != nil && b.When != nil && a.When.String() == b.When.String()
}

// Watching returns a scenario that follows s until step i is due, and then waits instead of acting. Its run shows what
// the code goes on to do if the step does not disturb it.
func Watching(s *scenario.Scenario, i int, wait time.Duration) *scenario.Scenario {
	c := s.Clone()
	c.Steps[i].Action = scenario.Action{}
	c.Steps[i].Outage = false
	c.Steps = append(c.Steps[:i+1], scenario.Step{At: wait, Relative: true, Seed: 1})
	c.Until = time.Millisecond
	return c
}
