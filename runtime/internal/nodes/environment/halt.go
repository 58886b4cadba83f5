//go:build go1.26

package environment

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
)

// This file ends a run in the middle of a node's work. A panic would not do: the library may recover from it, or block
// in a deferred call.

// onViolation is called before a violated annotation panics. In a node it does not return.
func (w *World) onViolation(v *ijon.Violation) {
	p := w.running
	if p == nil { // a check has called the library
		return
	}
	if w.violation == nil && w.violated == nil {
		ijon.Violated(v.Oracle)
		w.violated = run.PanicOf(v)
		w.over = true
		w.traceRivals(v)
	}
	// A lock in a package variable has to be released for the next run, so there the panic takes its course.
	if w.Scheduler == nil || w.Scheduler.MayStop() {
		p.halt()
	}
}

// halt ends the calling goroutine and its node, in a run that is over.
func (p *Process) halt() {
	w := p.machine.w
	w.halted = true
	if w.Scheduler != nil {
		w.Scheduler.KillCaller()
		return
	}
	p.ended = true
	p.coroutine.park() // Process.call abandons the task
}

// keepFirstFailure is deferred by a run. The first failure counts, whatever the node does in the rest of its event.
func (w *World) keepFirstFailure() {
	if p := w.running; p != nil { // it has panicked
		w.running = nil
		w.noteEdges(p.ID())
	}
	switch {
	case w.violated != nil:
		_ = recover()
		panic(w.violated)
	case w.violation != nil:
		_ = recover()
	}
}
