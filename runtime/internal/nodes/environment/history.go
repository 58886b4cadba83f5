//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A history links the records of a timeline, so that a diagram can show the messages that have led to a decision.
// See the fields ID and After of wire.Record.
type history struct {
	latest int // the ID that was given last
	cause  int // the arrival or request for which a node works now, or 0 if it works for a timer
	rival  int // the statement that the failing one contradicts, or 0
	own    int // the failing statement, or 0

	stated map[uint64]int // the first statement of an agree annotation on each key
	stages []passedStage  // of all attempts

	taken origin // of the message that was sent or taken from a link last
}

// An origin says where a message comes from.
type origin struct {
	after int   // the cause for which its sender worked
	stack int   // of the call of Send, as in wire.Point
	lies  []int // the indexes of the steps that have acted on it as lies
}

// An envelope is a message on a link, in a run that records where messages come from, or if it is a lie.
type envelope struct {
	origin
	message any
}

func (h *history) nextID() int {
	h.latest++
	return h.latest
}

// beginTask keeps the cause for a task that follows the record of an arrival or a request, or goes on with earlier work.
func (h *history) beginTask(kind taskKind) {
	if kind != receiving && kind != serving && kind != resuming {
		h.cause = 0
	}
}

// contrast notes the two statements of the run's first disagreement.
func (h *history) contrast(own, earlier statement) {
	if h.own == 0 {
		h.own = own.record
		h.rival = earlier.record
	}
}

// onStatement logs the first value of a key of an agree annotation, or a value that differs.
func (w *World) onStatement(key uint64, text string) {
	if w.running == nil {
		return
	}
	h := &w.history
	own := statement{record: w.running.machine.traceNamedStatement("agree", "says that %s", text)}
	if first, isKnown := h.stated[key]; isKnown {
		h.contrast(own, statement{record: first})
	} else if h.stated == nil {
		h.stated = map[uint64]int{key: own.record}
	} else {
		h.stated[key] = own.record
	}
}

// enqueue puts the message that was just sent or taken on a link.
func (w *World) enqueue(links *sim.Network, from, to int, message any) {
	if probe.Tracing() || w.Trail.on || w.history.taken.lies != nil {
		message = &envelope{w.history.taken, message}
	}
	w.network.busy[from] |= course.Only(to)
	links.Send(from, to, message)
	if links.Waiting(from, to) > w.network.storm.limit {
		w.noteOverflow()
	}
}

// dequeue takes the first message of a link.
func (w *World) dequeue(links *sim.Network, from, to int) any {
	message := links.Take(w.link(from, to))
	if e, ok := message.(*envelope); ok {
		w.history.taken = e.origin
		return e.message
	}
	w.history.taken.lies = nil
	return message
}
