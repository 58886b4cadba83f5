package process

import (
	"cmp"
	"context"
	"errors"
	"os"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Watcher connects a searching process to its campaign.
type Watcher struct {
	Counters Counters
	Receive  func(wire.Message) // is called with each message
	Hold     func() bool        // reports whether the process is to pause between runs
	Halted   context.Context    // ends with an interrupt or a failure, but not when the time of the search is over
}

// An Ending says how a searching process has ended.
type Ending struct {
	Runs       uint64
	CPU        time.Duration
	Stopped    bool       // because the context has ended
	Unfinished bool       // it was stopped during a run
	Stalled    bool       // that run had stopped making progress, and there is no timeout to judge it by
	Causes     []probe.ID // the annotations that have led to its last run
	Err        error      // why its messages or its last input cannot be read

	State  *os.ProcessState
	Output string

	p       *process
	input   []byte   // of the last run
	bins    []uint32 // that it has hit
	hung    bool
	timeout time.Duration
}

// Outcome returns the outcome of the last run of a process that has died or hung. It returns an error if ijongo or the
// host is to blame, or if the input cannot be saved.
func (e *Ending) Outcome() (wire.Outcome, error) {
	o, err := e.p.outcome(e.hung, e.timeout)
	o.Input, o.LastBins = e.input, e.bins
	return o, cmp.Or(err, e.p.target.checkInput(&o))
}

// Search runs one process that searches by itself, until it exits, hangs, or ctx ends. An error means that it could not
// start.
func (t Target) Search(ctx context.Context, config wire.Config, w Watcher) (*Ending, error) {
	p, err := t.launch(config, w.Counters)
	if err != nil {
		return nil, err
	}
	e := &Ending{p: p, timeout: config.Timeout}
	e.watch(ctx, w)
	e.Runs, e.CPU = p.shared.Execs(), p.cpu()
	e.State, e.Output = p.cmd.ProcessState, p.output.String()
	e.Unfinished = e.Stopped && p.shared.Running()
	e.Stalled = e.Stalled && e.Unfinished
	e.bins = p.shared.Bins()
	var inputErr, causesErr error
	e.input, inputErr = p.shared.Input()
	e.Causes, causesErr = p.shared.Causes()
	e.Err = errors.Join(p.unreadable, inputErr, causesErr, p.release())
	return e, nil
}

// watch passes on the messages of the process until it has ended.
func (e *Ending) watch(ctx context.Context, w Watcher) {
	p := e.p
	slow := newStall(e.timeout, p.cmd.Process.Pid)
	tick := time.Tick(slow.period())
	stop := ctx.Done()
	var overdue <-chan time.Time // when the process has had its time to stop
	var progressAtStop uint64
	for {
		p.shared.Pause(w.Hold())
		select {
		case m, ok := <-p.messages:
			if !ok {
				<-p.ended
				return
			}
			w.Receive(m)
		case <-tick:
			if slow.tick(p.shared) {
				e.hung, e.Stopped = true, false
				p.dump()
				return
			}
		case <-stop:
			stop, overdue = nil, time.After(Grace)
			progressAtStop = progressOf(p.shared)
			e.Stopped = true
			p.stop()
		case <-overdue:
			e.Stalled = p.shared.Running() && progressOf(p.shared) == progressAtStop && w.Halted.Err() == nil
			if e.Stalled && e.timeout > 0 { // the time of the search is over, and only the timeout can tell whether this is a hang
				overdue = time.After(slow.period())
			} else {
				p.abandon()
			}
		}
	}
}
