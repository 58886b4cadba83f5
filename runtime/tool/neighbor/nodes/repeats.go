//go:build go1.27

package nodes

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file has the stronger changes that repeat steps, in case the code survives one fault but not two.

const repeatedFault = "a repeated fault"

// repeatedFaults returns changes that repeat a fault at once, after a while or at its trigger.
func (s *search) repeatedFaults(t *trial) []change {
	var lists [][]change
	for _, i := range t.lastSteps(isFault) {
		list := crashesAfterCall(t, i)
		for _, copies := range []int{1, 4} {
			if t.Steps[i].When != nil {
				list = append(list, repeatAtTrigger(i, copies))
			}
			if t.Steps[i].Verb == scenario.Delay { // it needs its trigger
				continue
			}
			for _, gap := range []time.Duration{0, s.timeouts(2 * latency), s.timeouts(1)} {
				list = append(list, repeatAfter(i, copies, gap))
			}
		}
		lists = append(lists, list)
	}
	if lists == nil {
		return nil
	}
	return ordered.InTurns(slices.Insert(lists, 0, []change{s.repeatAll("all steps twice", 1), s.repeatAll("all steps 4 times", 3)})...)
}

// repeatAfter adds copies of the fault of step i. Each begins some time after the end of the previous one.
func repeatAfter(i, copies int, gap time.Duration) change {
	return change{how: repeatedFault, apply: func(t *trial) {
		again := atOnce(t.Steps[i])
		if beginsAtUnknownTime(&again) { // the copy has no trigger
			again.For = min(again.For, 0)
		}
		again.At = max(again.For, 0) + gap
		again.AtOnce = again.At == 0
		t.insertCopies(i, copies, again)
	}}
}

// crashesAfterCall returns changes for a step i that crashes before a call. A copy right after it comes too early,
// so each change lets its nodes crash twice more after one of the next steps.
func crashesAfterCall(t *trial, i int) (all []change) {
	const nextSteps = 4
	if !beginsAtUnknownTime(&t.Steps[i]) {
		return nil
	}
	again := atOnce(t.Steps[i])
	again.Before = scenario.Call{}
	again.For = 0
	for j := i + 1; j < min(i+1+nextSteps, len(t.Steps)); j++ {
		all = append(all, change{how: repeatedFault, apply: func(t *trial) { t.insertCopies(j, 2, again) }})
	}
	return all
}

// repeatAtTrigger adds copies of step i that act at the next visits of its trigger.
func repeatAtTrigger(i, copies int) change {
	return change{how: repeatedFault, apply: func(t *trial) {
		next := *t.Steps[i].When
		next.Nth = 1
		t.insertCopies(i, copies, scenario.Step{Pos: t.Steps[i].Pos, When: &next, Action: atOnce(t.Steps[i]).Action})
	}}
}

// insertCopies puts copies of a step after step i, as far as the scenario has room.
func (t *trial) insertCopies(i, copies int, step scenario.Step) {
	copies = min(copies, scenario.MaxNodeSteps-len(t.Steps))
	t.Steps = slices.Insert(t.Steps, i+1, slices.Repeat([]scenario.Step{step}, max(copies, 0))...)
}

// repeatAll adds copies of all steps. Before each copy the faults end, and the nodes get time to recover.
func (s *search) repeatAll(how string, copies int) change {
	const calmTimeouts = 4 // after which c.LongestFault counts anew
	calm := s.timeouts(calmTimeouts)
	return change{how: how, apply: func(t *trial) {
		steps := t.Clone()
		var longest time.Duration
		for _, step := range steps.Steps {
			longest = max(longest, step.For)
		}
		heal := scenario.Action{Verb: scenario.Heal, For: scenario.Open}
		start := scenario.Action{Verb: scenario.Start, Target: scenario.Target{Kind: scenario.All}, For: scenario.Open}
		for range min(copies, scenario.MaxNodeSteps/len(steps.Steps)/2) {
			t.insertWait(len(t.Steps)-1, longest)
			t.Steps = append(t.Steps, atOnce(scenario.Step{Action: heal}), atOnce(scenario.Step{Action: start}))
			t.insertWait(len(t.Steps)-1, calm)
			t.Steps = append(t.Steps, steps.Clone().Steps...)
		}
	}}
}

// moreOperations returns changes that repeat each operation. A shrunk scenario has just enough operations for its
// failure, so it has too few after an edit that enlarges a packet, a batch or a buffer.
func moreOperations(t *trial) []change {
	if !slices.ContainsFunc(t.Steps, scenario.Step.IsRequest) {
		return nil
	}
	all := []change{repeatOperations("each operation twice", 1)}
	if len(t.Steps) <= mostChanged {
		all = append(all, repeatOperations("each operation 8 times", 7), repeatOperations("each operation 32 times", 31))
	}
	return all
}

func repeatOperations(how string, copies int) change {
	return change{how: how, apply: func(t *trial) {
		for i := len(t.Steps) - 1; i >= 0; i-- {
			if t.Steps[i].IsRequest() {
				t.insertCopies(i, copies, atOnce(t.Steps[i]))
			}
		}
	}}
}

// lateDuplicates returns changes that let a duplicate arrive after the messages of many further operations, in case the
// code only remembers the latest messages. A harness without reordering refuses the result.
func (s *search) lateDuplicates(t *trial) (all []change) {
	requests := t.lastSteps(scenario.Step.IsRequest)
	lateBy := min(s.timeouts(1), s.limits().LongestFault)
	for _, i := range t.lastSteps(func(step scenario.Step) bool { return step.Verb == scenario.Duplicate }) {
		previous := slices.IndexFunc(requests, func(request int) bool { return request < i })
		for _, calls := range []int{8, 200} {
			all = append(all, change{how: "a late duplicate", apply: func(t *trial) {
				if previous >= 0 {
					t.insertCopies(i, calls, atOnce(t.Steps[requests[previous]]))
				}
				postpone := atOnce(t.Steps[i])
				postpone.Verb = scenario.Postpone
				postpone.For = lateBy
				t.insertCopies(i, 1, postpone)
			}})
		}
	}
	return all
}
