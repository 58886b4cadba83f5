//go:build go1.27

package environment

import (
	"iter"
	"runtime"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/sharing"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A coroutine does the tasks of nodes without goroutines. With a stack of its own, a node can wait in the middle of a
// task, and can crash there without a panic, which the library might recover from.
type coroutine struct {
	resume func() (struct{}, bool)
	yield  func(struct{}) bool
	stop   func()

	process  *Process // whose task it is doing, or nil
	task     task
	exiting  bool
	panicked *run.Panic
}

// call does a task, or for a task of the kind resuming the rest of the delayed one. It returns when the task is done or
// delayed.
func (p *Process) call(t task) {
	w := p.machine.w
	if t.kind == resuming {
		p.machine.wakeDue()
	} else {
		p.coroutine = w.Processes.takeCoroutine()
		p.coroutine.process = p
		p.coroutine.task = t
	}
	c := p.coroutine
	c.resume()
	switch {
	case c.panicked != nil:
		p.coroutine = nil
		panic(c.panicked)
	case p.ended:
		p.abandonTask()
	case c.process == nil:
		p.coroutine = nil
		w.Processes.idle = append(w.Processes.idle, c)
	}
}

func (ps *Processes) takeCoroutine() *coroutine {
	if last := len(ps.idle) - 1; last >= 0 {
		c := ps.idle[last]
		ps.idle = ps.idle[:last]
		return c
	}
	c := new(coroutine)
	c.resume, c.stop = iter.Pull(c.serve)
	return c
}

func (c *coroutine) serve(yield func(struct{}) bool) {
	defer func() {
		// After a crash, a panic comes from a deferred call that a real crash would not have run.
		if value := recover(); value != nil && !c.exiting {
			c.panicked = run.PanicOf(value)
		}
	}()
	c.yield = yield
	growStack()
	for more := true; more; more = yield(struct{}{}) {
		c.process.do(&c.task)
		c.process = nil
		c.task = task{}
	}
}

// growStack gives a new goroutine the stack that most runs need. Growing it later, frame by frame, would cost more.
//
//go:noinline
func growStack() {
	var frame [12 << 10]byte
	runtime.KeepAlive(&frame)
}

// park returns control to the world in the middle of a task.
func (c *coroutine) park() {
	c.yield(struct{}{})
	if c.exiting {
		runtime.Goexit()
	}
}

// abandonTask ends the parked task of a process that has ended, if there is one. Go cannot end a goroutine without its
// deferred calls, but their annotations do not count, their calls of the Env do nothing, and recover returns nil.
func (p *Process) abandonTask() {
	c := p.coroutine
	if c == nil {
		return
	}
	p.coroutine = nil
	c.exiting = true
	defer sharing.Enter(sharing.Enter(p.ID()))
	probe.Run{}.Suspend()
	defer probe.Run{}.Continue()
	done := make(chan struct{})
	go func() { // Goexit also ends the goroutine that has resumed the coroutine
		defer close(done)
		c.stop()
	}()
	<-done
}

// stopCoroutines leaves no goroutine behind after a run.
func (ps *Processes) stopCoroutines() {
	for id := range ps.machines {
		if p := ps.machines[id].process; p != nil && p.coroutine != nil {
			p.ended = true
			p.abandonTask()
		}
	}
	for _, c := range ps.idle {
		c.stop()
	}
	ps.idle = ps.idle[:0]
}
