//go:build go1.27

package environment

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The timeline reports the records of a run, if anybody wants them.
type timeline struct {
	history history

	clocks    *clock.Clocks
	current   *current
	messages  *messages
	options   *Options
	processes *Processes
	transport *transport
	turn      *turn
}

func (tl *timeline) reset() { tl.history = history{} }

// record adds a record to the timeline, with the time of the run.
func (tl *timeline) record(r wire.Record) {
	r.At = tl.clocks.Now()
	narrate.Record(r)
}

// traceEvent logs the cue or action of the scenario that begins at an index of the course, if any does.
func (tl *timeline) traceEvent(event int) {
	if tl.options.Plan == nil || !probe.Tracing() {
		return
	}
	byEvent := func(p course.Part, event int) int { return p.Event - event }
	i, begins := slices.BinarySearchFunc(tl.options.Plan.Parts, event, byEvent)
	if !begins {
		return
	}
	part := tl.options.Plan.Parts[i]
	kind := wire.StepAction
	if part.IsCue {
		kind = wire.StepCue
	}
	tl.record(wire.Record{Kind: kind, Step: part.Step, Text: tl.options.Plan.Words(part)})
}

// traceArrival logs that a node has reached the state for which the step at index cue waits.
func (tl *timeline) traceArrival(cue, node int) {
	if probe.Tracing() {
		tl.processes.machines[node].record(wire.TriggerReached, "reaches "+tl.current.course.Steps[cue].Trigger.State().String())
	}
}

// traceEnding logs the end of a fault of links. A node logs its own start, and the end of its pause.
func (tl *timeline) traceEnding(s course.Step) {
	if s.Verb == nemesis.Release && probe.Tracing() {
		tl.record(wire.Record{Kind: wire.FaultExpired, Text: "time is up: " + s.Action(&tl.current.spec.Setup).String()})
	}
}

// traceExpiry logs the end of a fault of a callback or a disk.
func (tl *timeline) traceExpiry(fault course.Step) {
	if probe.Tracing() {
		fault.Ends = false // leaves out the duration
		tl.record(wire.Record{Kind: wire.FaultExpired, Text: "time is up for " + fault.Action(&tl.current.spec.Setup).String()})
	}
}

// traceSpent logs that the faults have lasted as long as the harness allows.
func (tl *timeline) traceSpent() {
	if probe.Tracing() {
		tl.record(wire.Record{Kind: wire.FaultExpired, Text: "time is up for all faults: c.LongestFault is " + tl.current.spec.LongestFault.String()})
	}
}

// traceLastWait names the time between the last step and the end of the last fault.
func (tl *timeline) traceLastWait(d time.Duration) {
	if tl.options.Plan != nil && probe.Tracing() {
		tl.record(wire.Record{Kind: wire.StepCue, Step: len(tl.options.Plan.Steps) - 1, Text: "after " + d.Round(100*time.Microsecond).String() + ":"})
	}
}

func (tl *timeline) traceRecovery(away course.Set) {
	if tl.options.Plan == nil || !probe.Tracing() {
		return
	}
	text := wire.Recovery
	if away != 0 {
		text += " without " + away.String()
	}
	tl.record(wire.Record{Kind: wire.RecoveryPhase, Step: len(tl.options.Plan.Steps), Text: text})
}

// traceRivals logs a violated agree annotation, so that the timeline names its two statements.
func (tl *timeline) traceRivals(v *probe.Violation) {
	if tl.history.rival != 0 {
		tl.traceViolation(&run.Failure{Check: v.Oracle, Text: v.Detail})
	}
}

func (m *machine) record(kind wire.RecordKind, text string) {
	m.w.timeline.record(wire.Record{Kind: kind, Machine: course.Name(m.id), Text: text})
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
	if !ok || m.w.Options.Experiment.WithoutStates {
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
	text := "gets " + m.w.checks.History.RequestName(r.ID)
	op := m.w.current.spec.Ops[r.op]
	for i, a := range op.Args {
		text += " " + a.Name + "=" + a.Text(op.Value(r.args, i))
	}
	m.w.timeline.history.cause = 0
	m.w.timeline.history.cause = m.traceStatement("%s", text)
}

// traceResponse logs an answer or a rejection.
func (m *machine) traceResponse(e *check.Event) {
	switch name := m.w.checks.History.RequestName(e.Request); e.Kind {
	case check.Answered:
		m.tracef("answers %s as of slot %d", name, e.Slot)
	case check.Wrote:
		m.tracef("answers %s: %q is written", name, e.Name)
	case check.Read:
		m.tracef("answers %s: %q is %d", name, e.Name, e.Slot)
	case check.Rejected:
		m.tracef("rejects %s", name)
	}
}

// traceMessage logs what becomes of a message. The name says how it is disturbed, or is "".
func (tl *timeline) traceMessage(kind wire.RecordKind, name string, from, to int, message any) {
	if !probe.Tracing() || tl.transport.storm.limit > maxWaiting { // a timeline shows a storm only up to the overflow
		return
	}
	r := wire.Record{Kind: kind, Name: name, Machine: course.Name(from), To: course.Name(to), Text: tl.messages.describe(message)}
	if kind == wire.MessageArrived {
		if tl.history.taken.lies != nil {
			word, rest, _ := strings.Cut(r.Text, " ") // a summary counts messages by their first word
			r.Text = strings.TrimSpace(word + " (a lie) " + rest)
		}
		r.ID = tl.history.nextID()
		r.After = tl.history.taken.after
		tl.history.cause = r.ID
	}
	tl.record(r)
}

// traceStatement logs a decision or its like, and returns the ID of the record.
func (m *machine) traceStatement(format string, args ...any) (id int) {
	return m.traceNamedStatement("", format, args...)
}

// traceNamedStatement is like traceStatement for an annotation, whose verb becomes the name of the record.
func (m *machine) traceNamedStatement(verb, format string, args ...any) (id int) {
	h := &m.w.timeline.history
	r := wire.Record{Kind: wire.NodeAction, Name: verb, Machine: course.Name(m.id), ID: h.nextID(), After: h.cause}
	probe.Run{}.KeepRandom(func() { r.Text = fmt.Sprintf(format, args...) })
	m.w.timeline.record(r)
	return r.ID
}

func (tl *timeline) traceAdvance(nodes course.Set, d time.Duration) {
	if nodes.Len() == 1 {
		tl.processes.machines[nodes.First()].tracef("runs alone for %v", d)
	}
}

// traceViolation logs the check that has ended the run.
func (tl *timeline) traceViolation(v *run.Failure) {
	if probe.Tracing() {
		tl.record(wire.Record{Kind: wire.Violation, Text: probe.ViolationKey(v.Check, v.State) + ": " + v.Text, After: tl.history.own, Rival: tl.history.rival})
	}
}

// onStatement logs the first value of a key of an agree annotation, or a value that differs.
func (tl *timeline) onStatement(key uint64, text string) {
	if tl.turn.running == nil {
		return
	}
	h := &tl.history
	own := tl.turn.running.machine.traceNamedStatement("agree", "says that %s", text)
	if first, isKnown := h.stated[key]; isKnown {
		h.contrast(own, first)
	} else if h.stated == nil {
		h.stated = map[uint64]int{key: own}
	} else {
		h.stated[key] = own
	}
}
