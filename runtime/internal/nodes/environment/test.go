//go:build go1.27

package environment

import (
	"context"
	"errors"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A test is the state behind the testing.TB of a process. It ends when the recovery stops the node. A crash ends it
// as os.Exit would, without its cleanups.
type test struct {
	cleanups []func()
	context  context.Context // nil until the node asks for it
	cancel   func()
	output   string // a line of the log that has not ended
}

// needsEnd reports whether the node would notice the end of the test.
func (t *test) needsEnd() bool { return len(t.cleanups) > 0 || t.context != nil }

// Cleanup adds a function that the end of the test calls.
func (p *Process) Cleanup(f func()) {
	if p.mayAct() {
		p.test.cleanups = append(p.test.cleanups, goroutines.Later(f))
	}
}

// Context returns a context that ends with the test.
func (p *Process) Context() context.Context {
	t := &p.test
	if t.context == nil {
		ctx, cancel := context.WithCancel(context.Background())
		t.context, t.cancel = processContext{ctx, p}, goroutines.Later(cancel)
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
func (p *Process) endTest() {
	t := &p.test
	if t.needsEnd() {
		p.Context() // a cleanup may be the first to ask for it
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
func (p *Process) FailTest(function, detail string) {
	p.flushOutput()
	if p.isJudged() {
		p.machine.w.failFatally(checkTest, "in "+function, "on %s, %s", course.Name(p.ID()), detail)
		p.tryHalt()
	}
}

// Skip ends the run without a verdict.
func (p *Process) Skip() {
	if p.mayAct() {
		p.machine.w.endWithoutVerdict("a node had skipped its test")
		p.tryHalt()
	}
}

// errLeft is the panic that ends a check in a run that is over.
var errLeft = errors.New("a check has ended the test of a node")

// LeaveTest keeps FailNow and SkipNow from returning to a check or a faulty node. Like tryHalt, it does return to a
// goroutine that holds a lock in a package variable.
func (p *Process) LeaveTest() {
	switch w := p.machine.w; {
	case w.running == nil && w.over:
		w.halted = true
		panic(errLeft)
	case p.IsFaulty() && !w.over && p.mayHold():
		p.machine.breakDown("fails its test")
	}
}

// Print adds text to the node's log in the timeline. A line ends at a newline, or with the node's task.
func (p *Process) Print(text string) {
	if p.ended {
		return
	}
	lines := strings.Split(p.test.output+text, "\n")
	last := len(lines) - 1
	for _, line := range lines[:last] {
		p.machine.record(wire.Printed, line)
	}
	p.test.output = lines[last]
}

// Log adds an entry to that log.
func (p *Process) Log(entry string) {
	p.flushOutput()
	if !p.ended {
		p.machine.record(wire.Printed, entry)
	}
}

func (p *Process) flushOutput() {
	if line := p.test.output; line != "" {
		p.test.output = ""
		p.machine.record(wire.Printed, line)
	}
}
