//go:build go1.26

package environment

import (
	"fmt"
	"slices"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file writes the timeline, in the forms that ijon.Logf documents.

func tracef(format string, args ...any) { ijon.Logf(narrate.Indent+format, args...) }

// LogsItsCaptions makes the world a [narrate.Captioner].
func (*World) LogsItsCaptions() {}

// traceEvent logs the cue or action of the scenario that begins at an index of the course, if any does.
func (w *World) traceEvent(event int) {
	if w.Plan == nil || !ijon.Tracing() {
		return
	}
	byEvent := func(p course.Part, event int) int { return p.Event - event }
	i, begins := slices.BinarySearchFunc(w.Plan.Parts, event, byEvent)
	if begins {
		part := w.Plan.Parts[i]
		ijon.Logf("%4d%s%s", part.Step, wire.StepMark, w.Plan.Words(part))
	}
}

// traceArrival logs that a node has reached the state for which the step at index cue waits.
func (w *World) traceArrival(cue, node int) {
	if !ijon.Tracing() {
		return
	}
	t := w.course.Steps[cue].Trigger
	w.machines[node].tracef("reaches %v", scenario.State{Name: t.Name, Value: t.Value})
}

// traceEnding logs the end of a fault of links. A node logs its own start, and the end of its pause.
func (w *World) traceEnding(s course.Step) {
	if s.Verb == course.Release && ijon.Tracing() {
		tracef("time is up: %v", s.Action(&w.spec.Setup))
	}
}

// traceLastWait names the time between the last step and the end of the last fault.
func (w *World) traceLastWait(d time.Duration) {
	if w.Plan != nil && ijon.Tracing() {
		ijon.Logf("%4d%safter %v:", len(w.Plan.Steps)-1, wire.StepMark, d)
	}
}

func (w *World) traceRecovery(away course.Set) {
	if w.Plan == nil || !ijon.Tracing() {
		return
	}
	text := wire.Recovery
	if away != 0 {
		text += " without " + away.String()
	}
	ijon.Logf("%4d%s%s", len(w.Plan.Steps), wire.StepMark, text)
}

// trace logs what a node does.
func (m *machine) trace(action string) {
	if ijon.Tracing() {
		m.tracef("%s", action)
	}
}

func (m *machine) tracef(format string, args ...any) {
	tracef("node "+course.Name(m.id)+" "+format, args...)
}

// traceState logs the result of the node's String method, if that has changed.
func (m *machine) traceState() {
	node, ok := m.node.(fmt.Stringer)
	if !ok {
		return
	}
	if state := m.describe(node); state != m.shown {
		m.shown = state
		tracef("node %s: %s", course.Name(m.id), state)
	}
}

func (m *machine) traceCrash(c course.Crash, lost int) {
	text := "crashes"
	if c.Before != course.NoCall {
		text += " before a " + c.Before.String()
	}
	switch {
	case lost == 1:
		text += ", and loses 1 unsynced record"
	case lost > 1:
		text += fmt.Sprintf(", and loses %d unsynced records", lost)
	}
	m.trace(text)
}

func (m *machine) traceRequest(r Request) {
	text := "gets " + m.w.requestName(r.ID)
	op := m.w.spec.Ops[r.op]
	for i, a := range op.Args {
		text += " " + a.Name + "=" + a.Text(op.Value(r.args, i))
	}
	m.trace(text)
}

// requestName returns a name such as "read #3".
func (w *World) requestName(id uint64) string {
	return fmt.Sprintf("%s #%d", w.spec.Ops[w.clients.requests[id-1].op].Name, id)
}

// traceMessage logs a message. Its fate is "" if it arrives.
func (w *World) traceMessage(fate string, from, to int, message any) {
	if !ijon.Tracing() {
		return
	}
	shown := message // if the closure changed the parameter, every call would allocate
	if w.spec.Describe != nil {
		ijon.Run{}.KeepRandom(func() { shown = w.spec.Describe(message) })
	}
	tracef("%s%s->%s %s", fate, course.Name(from), course.Name(to), narrate.Describe(shown))
}

func (w *World) traceAdvance(nodes course.Set, d time.Duration) {
	if nodes.Len() == 1 {
		w.machines[nodes.First()].tracef("runs alone for %v", d)
	}
}
