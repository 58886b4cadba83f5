//go:build go1.27

package environment

import (
	"errors"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file ends a run in the middle of a node's work. A panic would not do: the library may recover from it, or block
// in a deferred call.

// tryHalt halts the node, in a run that is over. It returns in a check, and also while the goroutine holds a lock in a
// package variable, which has to be released for the next run.
func (p *Process) tryHalt() {
	w := p.machine.w
	if w.turn.running != nil && !p.ended && (w.Scheduler == nil || w.Scheduler.MayStop()) {
		w.turn.running.halt()
	}
}

// haltIfOver is tryHalt after a failure, which may be known.
func (p *Process) haltIfOver() {
	if p.machine.w.Verdict.over {
		p.tryHalt()
	}
}

// fail is [Verdict.fail] for code that a node calls. It also halts the node, unless the failure is known.
func (p *Process) fail(check, state, format string, args ...any) {
	if p.isJudged() {
		p.machine.w.Verdict.fail(check, state, format, args...)
		p.haltIfOver()
	}
}

// Violated fails the run with a check of the harness.
func (p *Process) Violated(check, detail string) {
	if check == "" {
		p.Refuse("Violated without the name of a check (write, for example: \"no event comes twice\")")
	}
	p.fail(check, "", "%s", detail)
}

// halt ends the calling goroutine and its node, in a run that is over.
func (p *Process) halt() {
	w := p.machine.w
	w.Verdict.halted = true
	if w.Scheduler != nil {
		w.Scheduler.KillCaller()
		return
	}
	p.ended = true
	p.coroutine.park() // Process.call abandons the task
}

// keepFirstFailure is deferred by a run. The first failure counts, whatever the node does in the rest of its event.
func (v *Verdict) keepFirstFailure() {
	if p := v.turn.running; p != nil { // it has panicked
		v.turn.running = nil
		v.trail.noteEdges(p.ID())
	}
	switch {
	case v.violated != nil:
		_ = recover()
		panic(v.violated)
	case v.violation != nil, v.mistake != nil, v.halted:
		_ = recover()
	default:
		if value := recover(); value != nil {
			v.refuseOrPanic(run.PanicOf(value))
		}
	}
}

// ErrNoReceive is the value with which a node panics that has no use for a message.
var ErrNoReceive = errors.New("a node gets a message of env.Send, but embeds nodes.NoMessages (give it a method Receive instead)")

// isMistake reports whether a panic shows a mistake of the harness. The testing.F panics if it is used during a run.
func isMistake(p *run.Panic) bool {
	text, _ := p.Value.(string)
	return p.Value == ErrNoReceive || strings.HasPrefix(text, "testing: f.")
}

// refuseOrPanic goes on with a panic, unless that is a mistake.
func (v *Verdict) refuseOrPanic(p *run.Panic) {
	switch {
	case !isMistake(p):
		panic(p)
	case p.Value == ErrNoReceive:
		v.Refuse(ErrNoReceive)
	default:
		v.Refuse(errors.New(placeOf(p) + "a node uses the *testing.F, which does not work during a run (write env.T() in place of f)"))
	}
}

// placeOf returns the file and line of a panic in the user's code, as the beginning of a message, or "".
func placeOf(p *run.Panic) string {
	if calls := callsOf(p.Callers); len(calls) > 0 {
		return calls[0].Pos + ": "
	}
	return ""
}

// onViolation is called before a violated annotation panics. In a node it does not return.
func (v *Verdict) onViolation(violation *probe.Violation) {
	p := v.turn.running
	if p == nil { // a check has called the library
		return
	}
	if v.violation == nil && v.violated == nil {
		probe.Violated(violation.Oracle)
		v.violated = run.PanicOf(violation)
		v.over = true
		v.timeline.traceRivals(violation)
	}
	p.tryHalt()
}
