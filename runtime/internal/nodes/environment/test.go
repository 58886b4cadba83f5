//go:build go1.27

package environment

import (
	"context"
	"errors"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Test is the state behind the testing.TB of a process. It ends when the recovery stops the node. A crash ends it
// as os.Exit would, without its cleanups.
type Test struct {
	p        *Process
	cleanups []func()
	context  context.Context // nil until the node asks for it
	cancel   func()
	output   string // a line of the log that has not ended
}

// needsEnd reports whether the node would notice the end of the test.
func (t *Test) needsEnd() bool { return len(t.cleanups) > 0 || t.context != nil }

// Cleanup adds a function that the end of the test calls.
func (t *Test) Cleanup(f func()) {
	if t.p.mayAct() {
		t.cleanups = append(t.cleanups, goroutines.Later(f))
	}
}

// Context returns a context that ends with the test.
func (t *Test) Context() context.Context {
	if t.context == nil {
		ctx, cancel := context.WithCancel(context.Background())
		t.context, t.cancel = processContext{ctx, t.p}, goroutines.Later(cancel)
		goroutines.Release(t)
	}
	goroutines.Acquire(t)
	return t.context
}

// A processContext has also ended after a crash. To cancel it then would run code of the node, as of context.AfterFunc.
type processContext struct {
	context.Context
	process *Process
}

func (c processContext) Done() <-chan struct{} {
	if c.process.ended {
		done := make(chan struct{})
		close(done)
		return done
	}
	return c.Context.Done()
}

func (c processContext) Err() error {
	if c.process.ended {
		return context.Canceled
	}
	return c.Context.Err()
}

// endTest cancels the context, and calls the cleanups, the latest first. They may add further ones.
func (t *Test) endTest() {
	if t.needsEnd() {
		t.Context() // a cleanup may be the first to ask for it
		t.cancel()
	}
	for len(t.cleanups) > 0 {
		last := len(t.cleanups) - 1
		f := t.cleanups[last]
		t.cleanups = t.cleanups[:last]
		f()
	}
}

// FailTest is Violated for the testing.TB of a node. The state is the function that has made the assertion. Even a known
// failure ends the run, because FailNow must not return.
func (t *Test) FailTest(function, detail string) {
	t.flushOutput()
	if t.p.isJudged() {
		t.p.machine.w.Verdict.failFatally(check.Test, "in "+function, "on %s, %s", course.Name(t.p.ID()), detail)
		t.p.tryHalt()
	}
}

// Skip ends the run without a verdict.
func (t *Test) Skip() {
	if t.p.mayAct() {
		t.p.machine.w.Verdict.endWithoutVerdict("a node had skipped its test")
		t.p.tryHalt()
	}
}

// errLeft is the panic that ends a check in a run that is over.
var errLeft = errors.New("a check has ended the test of a node")

// LeaveTest keeps FailNow and SkipNow from returning to a check or a faulty node. Like tryHalt, it does return to a
// goroutine that holds a lock in a package variable.
func (t *Test) LeaveTest() {
	switch w := t.p.machine.w; {
	case w.turn.running == nil && w.Verdict.over:
		w.Verdict.halted = true
		panic(errLeft)
	case t.p.IsFaulty() && !w.Verdict.over && t.p.mayDelay():
		t.p.machine.breakDown("fails its test")
	}
}

// Print adds text to the node's log in the timeline. A line ends at a newline, or with the node's task.
func (t *Test) Print(text string) {
	if t.p.ended {
		return
	}
	lines := strings.Split(t.output+text, "\n")
	last := len(lines) - 1
	for _, line := range lines[:last] {
		t.p.machine.record(wire.Printed, line)
	}
	t.output = lines[last]
}

// Log adds an entry to that log.
func (t *Test) Log(entry string) {
	t.flushOutput()
	if !t.p.ended {
		t.p.machine.record(wire.Printed, entry)
	}
}

func (t *Test) flushOutput() {
	if line := t.output; line != "" {
		t.output = ""
		t.p.machine.record(wire.Printed, line)
	}
}

// UsesTest notes that a node has a testing.TB, which it may fail.
func (t *Test) UsesTest() { t.p.machine.w.Tally.subjects.hasTest = true }
