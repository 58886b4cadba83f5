//go:build go1.27

package environment

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/internal/common/waits"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file turns an endless loop of a node into an ordinary failure, so that the process goes on with the next run.
//
// Only CPU time tells an endless loop from a long one. That is paid once: in a function that has hung before, a loop
// counts as endless when it has run much longer than any loop that has ended.

const (
	lap        = 1 << 10 // iterations between two looks at an event
	leastLaps  = 64      // before a function that has hung before hangs again
	lapsFactor = 8       // by which it also has to outlast the longest event that has ended
	samples    = 1 << 10 // iterations in which the outermost loop is sought
)

// A spin follows the loops of the current event.
type spin struct {
	event    uint64
	laps     int
	began    time.Duration // the CPU time of the process after the first lap
	isLate   bool          // the event has used up Options.LongestEvent
	examined bool          // an early look has found no function that has hung before
	rounds   int           // how often all goroutines that could run have had a turn because of a loop

	samplesLeft int
	outermost   []uintptr // the shortest stack among the samples
}

// hangs has what the process has learned about loops in all its runs.
type hangs struct {
	spin
	endless  []string // the functions that have hung
	mostLaps int      // of an event that has ended
}

// onIterations is called from a loop, and returns after how many iterations to call it again.
func (wd *watchdog) onIterations() int {
	h := &wd.hangs
	p := wd.turn.running
	switch {
	case p == nil || p.ended:
		return lap
	case h.event != wd.turn.event:
		h.mostLaps = max(h.mostLaps, h.laps)
		h.spin = spin{event: wd.turn.event}
		return lap
	case h.samplesLeft > 0:
		return p.sampleLoop()
	}
	h.laps++
	if h.laps == 1 {
		h.began = posix.CPU()
	}
	h.isLate = posix.CPU()-h.began >= wd.options.LongestEvent
	mayHangAgain := len(h.endless) > 0 && !h.examined && h.laps >= max(leastLaps, lapsFactor*h.mostLaps)
	if h.isLate || mayHangAgain {
		h.samplesLeft = samples
		h.outermost = nil
		return 0
	}
	return lap
}

// sampleLoop notes the stack of one iteration. After the last sample it ends the run, if the loop counts as endless.
func (p *Process) sampleLoop() (iterations int) {
	w := p.machine.w
	h := &w.watchdog.hangs
	var buffer [64]uintptr
	stack := buffer[:runtime.Callers(0, buffer[:])]
	if h.outermost == nil || len(stack) < len(h.outermost) {
		h.outermost = slices.Clone(stack)
	}
	h.samplesLeft--
	if h.samplesLeft > 0 {
		return 0
	}
	h.examined = true
	calls := callsOf(h.outermost)
	isInBackground := w.Scheduler == nil && len(stack) < len(buffer) && !isInCoroutine(stack)
	if isInBackground || len(calls) == 0 || !h.isLate && !slices.Contains(h.endless, calls[0].Func) {
		return lap
	}
	h.endless = ordered.Add(h.endless, calls[0].Func)
	h.laps = 0
	if p.letOthersRun() {
		return lap
	}
	if p.IsFaulty() && (w.Scheduler == nil || w.Scheduler.MayStop()) {
		p.machine.breakDown("does not leave a loop in " + calls[0].Short())
		return lap
	}
	if w.Verdict.violation == nil { // the loop may have filled a link, which has ended the run
		w.Verdict.over = false
		w.Verdict.failFatally(wire.NodeHangCheck, "in "+calls[0].Short(), "%s does not leave a loop %s\n(if it needs more than %v of CPU time, raise -timeout)",
			course.Name(p.ID()), waits.Blocked{Calls: calls}.Where(), w.Options.LongestEvent.Round(time.Millisecond))
	}
	p.halt()
	return lap
}

// letOthersRun is the last chance of a loop without points, which may be polling for another goroutine, as with ctx.Err.
// It reports whether some goroutine has run.
func (p *Process) letOthersRun() bool {
	w := p.machine.w
	h := &w.watchdog.hangs
	if w.Scheduler == nil || w.Verdict.over || !p.isWorking() {
		return false
	}
	rounds := h.rounds
	h.spin = spin{event: h.event, rounds: rounds}
	if p.awaitDelayed() {
		return true
	}
	if rounds >= yields || !w.Scheduler.OthersCanRun() {
		return false
	}
	const tries = 64 // the next goroutine is drawn at random
	for range tries {
		w.Scheduler.Preempt()
	}
	h.rounds = max(h.rounds, rounds+1) // other loops may have yielded meanwhile
	return true
}

// framesOf returns the calls of a stack, innermost first.
func framesOf(stack []uintptr) (all []crash.Frame) {
	frames := runtime.CallersFrames(stack)
	for more := len(stack) > 0; more; {
		var f runtime.Frame
		f, more = frames.Next()
		all = append(all, crash.Frame{Func: f.Function, Pos: fmt.Sprintf("%s:%d", f.File, f.Line)})
	}
	return all
}

// callsOf is like framesOf, without the calls of the standard library and of ijongo.
func callsOf(stack []uintptr) []crash.Frame {
	return slices.DeleteFunc(framesOf(stack), func(f crash.Frame) bool { return f.Standard() || f.Own() })
}

// servesCoroutine is the outermost function in which a node without goroutines works.
const servesCoroutine = "/environment.(*coroutine).serve"

func isInCoroutine(stack []uintptr) bool {
	return slices.ContainsFunc(framesOf(stack), func(f crash.Frame) bool { return strings.HasSuffix(f.Func, servesCoroutine) })
}
