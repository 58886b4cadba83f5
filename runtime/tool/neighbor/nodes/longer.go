//go:build go1.27

package nodes

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// This file has the stronger changes that let faults last longer, in case the code only waits longer or retries more
// often.

const longerFaults = "longer faults"

// These are multiples of the protocol's timeout.
const (
	ordinaryFault = 8  // the longest fault in most runs of a search
	longestDelay  = 4  // of a goroutine or a sync
	shortOutage   = 64 // a bug may need a fault that is long, but not too long
)

// longerFaults returns the changes for faults of an ordinary length.
func (s *search) longerFaults(t *trial) []change {
	if !slices.ContainsFunc(t.Steps, isFault) {
		return nil
	}
	d := s.timeouts(ordinaryFault)
	all := s.extensions(t, d)
	for _, i := range t.lastSteps(func(scenario.Step) bool { return true }) {
		all = append(all, s.standstill(i, d))
	}
	return all
}

// outages returns a few changes for far longer faults. The search that wrote a scenario without the line "work" had
// none.
func (s *search) outages(t *trial) []change {
	faults := t.lastSteps(isFault)
	if len(faults) == 0 || t.Work == 0 {
		return nil
	}
	var lists [][]change
	for _, d := range []time.Duration{s.timeouts(shortOutage), s.limits().LongestFault} {
		last := faults[0]
		first := faults[len(faults)-1]
		lists = append(lists, append(s.extensions(t, d), s.standstill(last, d), s.standstill(first, d)))
	}
	return ordered.InTurns(lists...)
}

// extensions returns changes that let each fault last d, while the steps keep their times.
func (s *search) extensions(t *trial, d time.Duration) []change {
	all := []change{s.extend(d, loseEvery)}
	if slices.ContainsFunc(t.Steps, losesOnce) { // the code may retry with another kind of message
		all = append(all, s.extend(d, blockLinks))
	}
	return all
}

// extend lets each fault last d. It calls prolong for each step that loses messages only once.
func (s *search) extend(d time.Duration, prolong func(*scenario.Step)) change {
	longest := s.limits().LongestFault
	d = min(d, longest)
	delay := min(d, s.timeouts(longestDelay))
	drift := min(d, s.timeouts(ordinaryFault))
	return change{how: longerFaults, apply: func(t *trial) {
		isOpen := false
		for i := range t.Steps {
			step := &t.Steps[i]
			if losesOnce(*step) {
				prolong(step)
			}
			switch step.Verb {
			case scenario.Delay, scenario.SlowDisk:
				step.By = max(step.By, delay)
			case scenario.Advance:
				step.By = max(step.By, drift)
			}
			switch {
			case !lasts(step):
			case step.For == scenario.Open || beginsAtUnknownTime(step):
				step.For = scenario.Open
				isOpen = true
			default:
				step.For = max(step.For, d)
			}
		}
		if isOpen { // such a fault ends with the last step
			t.insertWait(len(t.Steps)-1, min(d, longest-t.waits()))
		}
	}}
}

// standstill lets d pass after step i, and extends the faults that are then in force. So the later steps meet the same
// faults as before.
func (s *search) standstill(i int, d time.Duration) change {
	longest := s.limits().LongestFault
	return change{how: longerFaults, apply: func(t *trial) {
		if losesOnce(t.Steps[i]) {
			loseEvery(&t.Steps[i])
		}
		added := min(d, longest)
		var extended []*scenario.Step
		var since time.Duration // from step j to step i, apart from the waits for triggers
		for j := i; j >= 0; j-- {
			switch step := &t.Steps[j]; {
			case !lasts(step):
			case step.For == scenario.Open:
				added = min(added, longest-t.waits())
			case step.For >= since && !beginsAtUnknownTime(step):
				added = min(added, longest-step.For)
				extended = append(extended, step)
			}
			since += t.Steps[j].At
		}
		for _, step := range extended {
			step.For += max(added, 0)
		}
		t.insertWait(i, added)
	}}
}

// longestFault returns how long a fault of a neighbor may last: as long as the harness allows, or the scenario has.
func (s *search) longestFault() time.Duration {
	longest := s.limits().LongestFault
	if longest == 0 {
		return 0
	}
	for _, step := range s.written.Steps {
		longest = max(longest, step.At, step.For, step.By)
	}
	return longest
}

// boundFaults cuts each fault to t.longest, and each wait after a fault without a duration.
func (t *trial) boundFaults() {
	if t.longest == 0 {
		return
	}
	followsOpenFault := false
	for i := range t.Steps {
		step := &t.Steps[i]
		step.For = min(step.For, t.longest)
		step.By = min(step.By, t.longest)
		if followsOpenFault {
			step.At = min(step.At, t.longest)
		}
		followsOpenFault = followsOpenFault || lasts(step) && step.For == scenario.Open
	}
}

// lasts reports whether a step begins a fault that can have a duration.
func lasts(s *scenario.Step) bool {
	switch s.Verb {
	case scenario.Lose:
		return s.Every != ""
	case scenario.Duplicate, scenario.Reorder, scenario.Advance, scenario.Delay:
		return false
	}
	return isFault(*s) && (!s.Verb.IsLie() || s.Lie.Every)
}

// beginsAtUnknownTime reports whether a crash has no fixed time from which a duration could count.
func beginsAtUnknownTime(s *scenario.Step) bool { return waitsForCall(s) && !isAtVisit(s) }

func losesOnce(s scenario.Step) bool { return s.Verb == scenario.Lose && s.Every == "" }

// loseEvery turns "lose a to b, met MsgApp" into "lose every MsgApp from a to b for 0s". If the step records no kind of
// message, it blocks the links.
func loseEvery(s *scenario.Step) {
	if s.Met == "" {
		blockLinks(s)
		return
	}
	s.Action = scenario.Action{Verb: scenario.Lose, Target: s.Target, Other: s.Other, Every: s.Met}
	s.Achieved = 0
}

// blockLinks turns "lose a to b" into "block a to b for 0s". A harness without partitions refuses the result.
func blockLinks(s *scenario.Step) {
	s.Action = scenario.Action{Verb: scenario.Block, Target: s.Target, Other: s.Other}
	s.Achieved = 0
}

// waits returns the time that the steps let pass, apart from the waits for triggers.
func (t *trial) waits() (sum time.Duration) {
	for _, s := range t.Steps {
		sum += s.At
	}
	return sum
}

// insertWait lets d pass after step i, if it is positive.
func (t *trial) insertWait(i int, d time.Duration) {
	if d > 0 {
		wait := edit.Wait
		t.Steps = slices.Insert(t.Steps, i+1, scenario.Step{Pos: t.Steps[i].Pos, At: d, Relative: true, Action: wait})
	}
}
