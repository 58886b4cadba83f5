//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/sim"
)

// This file carries out one step of a run.

// Play takes the step of an event.
func (w *World) Play(e sim.Event) *sim.Violation {
	if !w.over {
		w.playStep(w.Decode(e, &w.spec.Setup))
	}
	return w.violation
}

// playStep takes a step of the run, and counts it.
func (w *World) playStep(s course.Step) {
	event := w.Tally.Events
	w.Tally.Events++
	w.Tally.chronicler.beginStep()
	w.traceEvent(event)
	s.Resolve(w.watch.it, w.all())
	if s.Verb == course.Kill && w.isMoved(event) || !w.admit(&s) {
		w.Tally.Idle = append(w.Tally.Idle, event)
		return
	}
	w.noteStep(&s)
	if !s.AtVisit { // or else its trigger has done so
		w.weighFault(&s)
	}
	if s.Meets != "" { // the step is meant for one kind of message, which may not be the first on its link
		w.deliverAhead(&s)
	}
	hadEffect := w.take(s)
	isFault := s.Needs(w.spec.Nodes) != 0
	if !hadEffect {
		w.Tally.Idle = append(w.Tally.Idle, event)
	} else if isFault {
		w.Tally.noteFault(s.Verb, s.Crash)
	}
	if isFault {
		w.Tally.chronicler.noteFault(&s)
	}
	switch {
	case s.Ends:
		w.scheduleEnd(&s, s.For)
	case s.Verb == course.Delay && hadEffect: // so that the recovery, which ends all faults, waits for this one
		w.scheduleEnd(&s, s.By)
	}
}

// take takes a step, and reports whether it has had an effect.
func (w *World) take(s course.Step) bool {
	switch s.Verb {
	case course.Wait:
		w.wait(s.Time)
		return true
	case course.When:
		return w.await(s.Patience(w.spec.Timeout))
	case course.Advance:
		w.advance(s.Nodes, s.Time)
		return s.Nodes != 0
	case course.Deliver:
		return w.deliver(s.Nodes, s.To, s.All)
	case course.Lose, course.Duplicate, course.Reorder, course.Postpone:
		if s.Kind != "" { // as in "lose every MsgApp"
			return w.addFilter(s)
		}
		return w.disturb(s)
	case course.Hold, course.Block, course.Partition:
		isCut := w.cut(s)
		if isCut {
			w.notePartition(s.Nodes, s.To)
		}
		return isCut
	case course.Reset:
		return w.resetStreams(s)
	case course.Release:
		return w.release(s.Nodes, s.To, s.Kind)
	case course.Heal:
		// Heal starts no node and ends no lie, so only these endings are still needed.
		w.endings = slices.DeleteFunc(w.endings, func(e ending) bool { return e.step.Verb != course.Start && w.lieOf(e.event) == nil })
		return w.heal(w.all())
	case course.Pause:
		return w.onNodes(s.Nodes, (*machine).pause)
	case course.Resume:
		return w.onNodes(s.Nodes, (*machine).resume)
	case course.Kill:
		if s.AtVisit { // the trigger has planned the crash already, so only report whether it has happened
			return w.onNodes(s.Nodes, func(m *machine) bool { return w.crashed.Has(m.id) && !m.crashAwaitsCall() })
		}
		return w.onNodes(s.Nodes, func(m *machine) bool { return m.kill(s.Crash) })
	case course.Start:
		return w.onNodes(s.Nodes, (*machine).start)
	case course.Do:
		return w.onNodes(s.Nodes, func(m *machine) bool { return w.request(m, s.Op, s.Args) })
	case course.Delay: // the trigger has held the goroutine already
		hasDelayed := w.watch.hasDelayed
		w.watch.hasDelayed = false
		return hasDelayed
	case course.Stall, course.Fail, course.SlowDisk, course.FailDisk:
		return w.addTrouble(s, w.currentStep())
	}
	return s.Verb.IsLie() && w.addLie(s)
}

// onNodes calls act for the machine of each node, and reports whether any call has returned true.
func (w *World) onNodes(nodes course.Set, act func(*machine) bool) (acted bool) {
	for id := range nodes.Each {
		if !w.over && act(&w.machines[id]) {
			acted = true
		}
	}
	return acted
}

// heal ends the faults of the nodes and of the links between them, and all delays. It reports whether there were any.
func (w *World) heal(nodes course.Set) bool {
	released := w.release(nodes, nodes, anyKind)
	canceled := w.onNodes(nodes, (*machine).cancelCrash)
	resumed := w.onNodes(nodes, (*machine).resume)
	hadTroubles := len(w.troubles) > 0
	// A trigger may have begun the fault of a later step already.
	w.troubles = slices.DeleteFunc(w.troubles, func(t trouble) bool { return t.event <= w.currentStep() })
	woken := w.onNodes(w.all(), (*machine).endDelays)
	return released || canceled || resumed || hadTroubles || woken
}
