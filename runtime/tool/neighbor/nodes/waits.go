//go:build go1.27

package nodes

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// This file has the changes that move steps in time. In a trial, the time of each step counts from the previous step.

// scale multiplies every duration in a scenario. It calls factor once for each duration.
func scale(factor func() float64) change {
	return change{how: otherWaits, apply: func(t *trial) {
		for i := range t.Steps {
			scaleStep(&t.Steps[i], factor)
		}
	}}
}

func scaleStep(s *scenario.Step, factor func() float64) {
	for _, d := range []*time.Duration{&s.At, &s.For, &s.By} {
		if *d > 0 {
			*d = scaled(*d, factor())
		}
	}
}

// scaled returns d times factor in whole milliseconds, and at least one millisecond.
func scaled(d time.Duration, factor float64) time.Duration {
	return max(time.Duration(float64(d)*factor).Round(time.Millisecond), time.Millisecond)
}

// delaysInTimeouts returns changes that delay step i, one for each of the given multiples of the protocol's timeout.
func (s *search) delaysInTimeouts(i int, timeouts ...float64) (all []change) {
	for _, n := range timeouts {
		all = append(all, delay(i, s.timeouts(n)))
	}
	return all
}

// delay moves step i and all later steps by a time, which may be negative.
func delay(i int, d time.Duration) change {
	return change{how: otherWaits, apply: func(t *trial) {
		if t.Steps[i].When != nil { // a step with a trigger has no time, so put a wait before it
			wait := scenario.Step{Pos: t.Steps[i].Pos, Relative: true, Action: edit.Wait}
			t.Steps = slices.Insert(t.Steps, i, wait)
		}
		s := &t.Steps[i]
		s.At = roundUp(max(s.At+d, 0))
		s.AtOnce = false
	}}
}

// delayAction is like delay. But if step i has a trigger, the time passes between the trigger and the action.
func delayAction(i int, d time.Duration) change {
	return change{how: otherWaits, apply: func(t *trial) {
		if t.Steps[i].When == nil {
			delay(i, d).apply(t)
			return
		}
		t.insertAction(i, scenario.Action{Verb: scenario.Wait}) // moves the action to step i+1
		delay(i+1, d).apply(t)
	}}
}

// roundUp rounds a duration up to whole milliseconds.
func roundUp(d time.Duration) time.Duration {
	return (d + time.Millisecond - 1).Truncate(time.Millisecond)
}
