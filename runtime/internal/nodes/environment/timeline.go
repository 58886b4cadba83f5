//go:build go1.27

package environment

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file reports the records of the timeline.

// record adds a record to the timeline, with the time of the run.
func (w *World) record(r wire.Record) {
	r.At = w.Waited()
	narrate.Record(r)
}

// LogsItsCaptions makes the world a [narrate.Captioner].
func (*World) LogsItsCaptions() {}

// traceEvent logs the cue or action of the scenario that begins at an index of the course, if any does.
func (w *World) traceEvent(event int) {
	if w.Plan == nil || !probe.Tracing() {
		return
	}
	byEvent := func(p course.Part, event int) int { return p.Event - event }
	i, begins := slices.BinarySearchFunc(w.Plan.Parts, event, byEvent)
	if !begins {
		return
	}
	part := w.Plan.Parts[i]
	kind := wire.StepAction
	if part.IsCue {
		kind = wire.StepCue
	}
	w.record(wire.Record{Kind: kind, Step: part.Step, Text: w.Plan.Words(part)})
}

// traceArrival logs that a node has reached the state for which the step at index cue waits.
func (w *World) traceArrival(cue, node int) {
	if probe.Tracing() {
		w.machines[node].record(wire.TriggerReached, "reaches "+w.course.Steps[cue].Trigger.State().String())
	}
}

// traceEnding logs the end of a fault of links. A node logs its own start, and the end of its pause.
func (w *World) traceEnding(s course.Step) {
	if s.Verb == course.Release && probe.Tracing() {
		w.record(wire.Record{Kind: wire.FaultExpired, Text: "time is up: " + s.Action(&w.spec.Setup).String()})
	}
}

// traceExpiry logs the end of a fault of a callback or a disk.
func (w *World) traceExpiry(fault course.Step) {
	if probe.Tracing() {
		fault.Ends = false // leaves out the duration
		w.record(wire.Record{Kind: wire.FaultExpired, Text: "time is up for " + fault.Action(&w.spec.Setup).String()})
	}
}

// traceSpent logs that the faults have lasted as long as the harness allows.
func (w *World) traceSpent() {
	if probe.Tracing() {
		w.record(wire.Record{Kind: wire.FaultExpired, Text: "time is up for all faults: c.LongestFault is " + w.spec.LongestFault.String()})
	}
}

// traceLastWait names the time between the last step and the end of the last fault.
func (w *World) traceLastWait(d time.Duration) {
	if w.Plan != nil && probe.Tracing() {
		w.record(wire.Record{Kind: wire.StepCue, Step: len(w.Plan.Steps) - 1, Text: "after " + d.Round(100*time.Microsecond).String() + ":"})
	}
}

func (w *World) traceRecovery(away course.Set) {
	if w.Plan == nil || !probe.Tracing() {
		return
	}
	text := wire.Recovery
	if away != 0 {
		text += " without " + away.String()
	}
	w.record(wire.Record{Kind: wire.RecoveryPhase, Step: len(w.Plan.Steps), Text: text})
}

// TraceViolation logs the check that has ended the run.
func (w *World) TraceViolation(v *sim.Violation) {
	if probe.Tracing() {
		w.record(wire.Record{Kind: wire.Violation, Text: v.Key() + ": " + v.Detail, After: w.history.own, Rival: w.history.rival})
	}
}

// traceRivals logs a violated agree annotation, so that the timeline names its two statements.
func (w *World) traceRivals(v *probe.Violation) {
	if w.history.rival != 0 {
		w.TraceViolation(&sim.Violation{Oracle: v.Oracle, Detail: v.Detail})
	}
}

func (m *machine) record(kind wire.RecordKind, text string) {
	m.w.record(wire.Record{Kind: kind, Machine: course.Name(m.id), Text: text})
}

// trace logs what a node does.
func (m *machine) trace(action string) {
	if probe.Tracing() {
		m.record(wire.NodeAction, action)
	}
}

// tracef is like trace. The String methods of its arguments do not change the run.
func (m *machine) tracef(format string, args ...any) {
	probe.Run{}.KeepRandom(func() { m.trace(fmt.Sprintf(format, args...)) })
}

// traceName is trace for an action that ends with a name. Without a timeline it does not allocate.
func (m *machine) traceName(action, name string) {
	if probe.Tracing() {
		m.trace(action + name)
	}
}

// traceWait logs a hold, as in "waits 20ms at log.go:12".
func (m *machine) traceWait(d time.Duration, where, name string) {
	if probe.Tracing() {
		m.trace("waits " + d.Round(time.Microsecond).String() + " " + where + name)
	}
}

// traceState logs the result of the node's String method, if that has changed.
func (m *machine) traceState() {
	node, ok := m.node.(fmt.Stringer)
	if !ok || m.w.Experiment.WithoutStates {
		return
	}
	if state := m.describe(node); state != m.shown {
		m.shown = state
		m.record(wire.NodeState, state)
	}
}

// traceCrash logs a crash, with the number of records that it has lost, and the losses in the node's directory.
func (m *machine) traceCrash(c course.Crash, lost int, losses []string) {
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
	const mostLosses = 8
	for _, loss := range ordered.Head(losses, mostLosses) {
		m.trace("has a " + loss)
	}
	if more := len(losses) - mostLosses; more > 0 {
		m.trace(fmt.Sprintf("has %d more losses", more))
	}
}

func (m *machine) traceRequest(r Request) {
	text := "gets " + m.w.requestName(r.ID)
	op := m.w.spec.Ops[r.op]
	for i, a := range op.Args {
		text += " " + a.Name + "=" + a.Text(op.Value(r.args, i))
	}
	m.w.history.cause = 0
	m.w.history.cause = m.traceStatement("%s", text)
}

// requestName returns a name such as "read #3".
func (w *World) requestName(id uint64) string {
	return fmt.Sprintf("%s #%d", w.spec.Ops[w.clients.requests[id-1].op].Name, id)
}

// traceMessage logs what becomes of a message. The name says how it is disturbed, or is "".
func (w *World) traceMessage(kind wire.RecordKind, name string, from, to int, message any) {
	if !probe.Tracing() || w.network.storm.limit > maxWaiting { // a timeline shows a storm only up to the overflow
		return
	}
	r := wire.Record{Kind: kind, Name: name, Machine: course.Name(from), To: course.Name(to), Text: w.describe(message)}
	if kind == wire.MessageArrived {
		if w.history.taken.lies != nil {
			word, rest, _ := strings.Cut(r.Text, " ") // a summary counts messages by their first word
			r.Text = strings.TrimSpace(word + " (a lie) " + rest)
		}
		r.ID = w.history.nextID()
		r.After = w.history.taken.after
		w.history.cause = r.ID
	}
	w.record(r)
}

// describe returns a message in words, without changing the run.
func (w *World) describe(message any) string {
	defer probe.Hide()()
	if w.Experiment.WithoutContents {
		return w.kinds.of(message)
	}
	shown := message // if the closure changed the parameter, every call would allocate
	content := message
	switch m := message.(type) {
	case *sockets.Packet:
		content = nil
		if m.HasData() {
			content = m.Data
		}
	case *callMessage:
		content = m.body
		shown = m.content()
		if m.err != nil {
			content = nil
		}
	}
	if w.spec.Describe != nil && w.spec.IsMessage(content) {
		probe.Run{}.KeepRandom(func() {
			if w.spec.Faulty != 0 { // a lie may lack a part that c.Describe needs, and then gets the default
				defer func() { _ = recover() }()
			}
			shown = w.spec.Describe(content)
		})
	} else if decoded := w.decode(content); decoded != nil {
		shown = decoded
		if kind := w.kinds.ofContent(decoded); !strings.HasPrefix(narrate.Describe(decoded), kind) { // a step needs the kind
			shown = kind + " " + narrate.Describe(decoded)
		}
	}
	return narrate.Describe(shown)
}

// traceStatement logs a decision or its like, and returns the ID of the record.
func (m *machine) traceStatement(format string, args ...any) (id int) {
	return m.traceNamedStatement("", format, args...)
}

// traceNamedStatement is like traceStatement for an annotation, whose verb becomes the name of the record.
func (m *machine) traceNamedStatement(verb, format string, args ...any) (id int) {
	h := &m.w.history
	r := wire.Record{Kind: wire.NodeAction, Name: verb, Machine: course.Name(m.id), ID: h.nextID(), After: h.cause}
	probe.Run{}.KeepRandom(func() { r.Text = fmt.Sprintf(format, args...) })
	m.w.record(r)
	return r.ID
}

func (w *World) traceAdvance(nodes course.Set, d time.Duration) {
	if nodes.Len() == 1 {
		w.machines[nodes.First()].tracef("runs alone for %v", d)
	}
}
