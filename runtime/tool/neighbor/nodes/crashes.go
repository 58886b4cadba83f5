//go:build go1.27

package nodes

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file has the changes that move a crash. A crash can wait for a call of its node, such as the second sync. An
// edit of the code that adds or removes a sync gives that call another number.

// otherCrashes moves the crash of step i to nearby calls of the same kind, and to the first calls of every kind.
func otherCrashes(t *trial, i int) (all []change) {
	const firstCalls = 4
	original := &t.Steps[i]
	var calls []scenario.Call
	if waitsForCall(original) {
		for _, nth := range around(original.Before.Nth, course.MaxNth) {
			calls = append(calls, scenario.Call{Name: original.Before.Name, Nth: nth})
		}
	}
	for nth := 1; nth <= firstCalls; nth++ {
		for _, call := range []course.Call{course.Sync, course.Send, course.Write} {
			calls = append(calls, scenario.Call{Name: call.String(), Nth: nth})
		}
	}
	for _, call := range calls {
		all = append(all, change{
			how:         otherCall,
			speculative: call.Name != original.Before.Name,
			apply:       func(t *trial) { t.crashBefore(i, call) },
		})
	}
	if isAtVisit(original) {
		all = append(all, change{how: otherCall, speculative: true, apply: func(t *trial) { t.crashAfterTask(i) }})
	}
	// A power cut may be limited to the last record of each file. If the code has gained a write, the record that
	// matters is no longer the last, so first try without that limit.
	if original.Losing != "" {
		removeLimit := func(s *scenario.Step) {
			s.Losing = ""
			s.LosingOf = ""
		}
		all = slices.Insert(all, 0, editStep("a power cut that loses more", i, removeLimit))
	}
	return all
}

func waitsForCall(crash *scenario.Step) bool { return crash.Before.Nth > 0 }

// isAtVisit reports whether a crash has the form "when ...: kill it", which interrupts the node at the visit.
func isAtVisit(crash *scenario.Step) bool {
	return crash.When != nil && crash.Target.Kind == scenario.It
}

// crashBefore lets the crash of step i wait for a call. A crash that came right after an action changes places with
// that action, so that it can interrupt the calls that the action causes.
func (t *trial) crashBefore(i int, call scenario.Call) {
	crash := &t.Steps[i]
	followsAction := i > 0 && crash.AtOnce && !waitsForCall(crash)
	crash.Before = call
	if crash.For > 0 && !isAtVisit(crash) {
		crash.For = 0 // the crash now has no fixed time from which a duration could count, so restart at once
	}
	if followsAction {
		swapActions(&t.Steps[i-1], crash)
	}
}

// swapActions exchanges the actions of two steps. It drops their recorded effects, which held only for the old order.
func swapActions(a, b *scenario.Step) {
	a.Action, b.Action = b.Action, a.Action
	a.Achieved = 0
	b.Achieved = 0
}

// crashAfterTask separates the crash of step i from its trigger, so that the node finishes its work first.
func (t *trial) crashAfterTask(i int) {
	t.Steps[i].Before = scenario.Call{}
	t.insertAction(i, scenario.Action{Verb: scenario.Wait})
}
