package edit

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// OrdinaryFault is how long a fault of a search lasts at most, unless it is an outage.
const OrdinaryFault = 4 * time.Second

// scale multiplies a duration that is positive. It does not let it grow beyond a limit.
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
		switch step := &c.Steps[i]; {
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

// WithLongerWaits is like [WithLongerFaults], for the times between the steps.
func WithLongerWaits(s *scenario.Scenario, factor float64) *scenario.Scenario {
	const longestRun = time.Minute // waiting costs CPU time
	limit := longestRun
	var total time.Duration
	for i, step := range s.Steps {
		if step.Relative || step.When != nil {
			total += step.At + step.Delay
		} else {
			total = max(total, step.At)
		}
		if step.For == scenario.Open && !slices.Contains(momentary, step.Verb) && i+1 < len(s.Steps) { // it lasts as long as the waits
			limit = OrdinaryFault
		}
	}
	factor = min(factor, max(1, float64(limit)/float64(total+1)))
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

// SameTrigger reports whether two steps have triggers, and those are written alike.
func SameTrigger(a, b scenario.Step) bool {
	return a.When != nil && b.When != nil && a.When.String() == b.When.String()
}

// Watching returns the steps of s before step i, and then only the cue of that step and a wait. Its run shows what
// the code does at that place if nothing disturbs it.
func Watching(s *scenario.Scenario, i int, wait time.Duration) *scenario.Scenario {
	c := s.Clone()
	c.Steps[i].Action = scenario.Action{}
	c.Steps[i].Outage = false
	c.Steps = append(c.Steps[:i+1], scenario.Step{At: wait, Relative: true, Seed: 1})
	c.Until = time.Millisecond
	return c
}
