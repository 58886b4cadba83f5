//go:build go1.27

package worker

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// maxBatch bounds the runs that share a *testing.T, so that what a T collects
// unseen stays small.
const maxBatch = 4096

// A mode decides what to run and takes the results. Next and done are called in
// turn; the mode may not change what next returns until done.
type mode interface {
	next() (input []byte, more bool)
	done(input []byte, o *wire.Outcome)
	// err is why the mode gave up; nil if it was stopped.
	err() error
}

// A runner calls the user's function, or the executor that takes its place.
//
// Runs share a *testing.T and its goroutine as long as that makes no difference. When
// a run leaves something in its T (a failure, a log line, a cleanup, a subtest, a use
// of its context) or ends its goroutine, that T is finished, with its cleanups,
// before the run counts as over, and the next one gets a new T.
type runner struct {
	call     func(*testing.T, []byte)
	shared   *wire.Shared
	counters []byte
	scratch  []byte // the input that user code sees and may spoil

	input  []byte     // of the run in progress; the mode's
	causes []probe.ID // of that run, from the mode
	open   bool       // a run has begun and is not over
	last   bool       // the mode has no more
	exit   exit
	res    wire.Outcome
	known  passing

	mostEvents atomic.Uint32 // that the input can have; any goroutine may end an event

	mutants *probe.Mutants // nil unless the target has mutants, and no executor

	// Of a target that has an executor, or is a harness of nodes:
	nodes    run.Nodes
	adopts   bool // the search of nodes learns from the run in progress
	executor run.Executor
	request  run.Request // of the run in progress; the mode fills it in
	outcome  run.Outcome
	aborted  error // why that run could not be made
}

func newRunner(call func(*testing.T, []byte), e Engine, shared *wire.Shared) *runner {
	return &runner{
		call: call, executor: e.Executor, nodes: e.Nodes, shared: shared, counters: probe.Counters(),
		request: run.Request{Alive: shared.Beat, Update: shared.Update},
	}
}

// loop makes all runs of the mode as subtests of host.
func (r *runner) loop(host *testing.T, m mode) (err error) {
	defer catch(&err)
	in := inspect(host)
	defer in.fuzzing()()
	for !r.last {
		var sub *testing.T
		returned := false
		host.Run("", func(t *testing.T) {
			defer catch(&err)
			sub = t
			r.batch(t, m)
			returned = true
		})
		if err != nil {
			return err
		}
		if sub == nil {
			return errors.New("testing runs no subtests (a campaign cannot use -test.failfast or -test.skip)")
		}
		output := in.takeOutput()
		if r.open {
			r.settle(sub.Failed(), sub.Skipped(), output)
			if err := r.ownFault(); err != nil {
				return err
			}
			m.done(r.input, &r.res)
		} else if !returned {
			return errors.New("the test has ended itself between two runs:\n" + output)
		}
	}
	return m.err()
}

// batch makes runs with t until one of them leaves a trace in it.
func (r *runner) batch(t *testing.T, m mode) {
	in := inspect(t)
	for range maxBatch {
		input, more := m.next()
		if !more {
			r.last = true
			return
		}
		r.begin(input)
		r.invoke(t)
		if r.exit.panicked || r.aborted != nil || t.Failed() || in.used() {
			return // loop settles it
		}
		r.settle(false, false, "")
		m.done(input, &r.res)
	}
}

// begin clears the feedback of the run before.
func (r *runner) begin(input []byte) {
	r.input, r.open = input, true
	r.exit, r.outcome = exit{}, run.Outcome{}
	r.scratch = append(r.scratch[:0], input...)
	clear(r.counters)
	if r.mutants != nil {
		r.mutants.Reset()
		r.outcome.Mutants = r.mutants.Uses()
	}
	mostEvents := len(input)
	if r.nodes != nil { // one line of a scenario can be many events
		mostEvents = wire.MaxInput
	}
	r.mostEvents.Store(uint32(mostEvents))
	seed := seedOf(input)
	probe.Begin(seed)
	if r.executor == nil { // a cluster has the simulator
		draw.Begin(seed)
	}
	r.shared.Start(input, r.causes)
}

// stepped starts the timeout again after an event, so that a long input is no hang. An event takes at
// least a byte of the input, so a harness that makes more steps may be in an endless loop.
func (r *runner) stepped(events uint32) {
	if events <= r.mostEvents.Load() {
		r.shared.Beat(nil)
	}
}

// invoke calls the user's function and sees how it is left. A Goexit (Fatal,
// Skip) goes on when invoke is done; a panic ends here.
func (r *runner) invoke(t *testing.T) {
	defer r.leave()
	switch input := slices.Clip(r.scratch); {
	case r.executor != nil:
		r.execute(input)
	case r.nodes != nil && r.request.Drawn:
		r.aborted = r.nodes.Draw(&r.outcome)
	case r.request.Redraw > 0:
		r.aborted = r.nodes.Redraw(input, r.request.Redraw, &r.outcome)
	case r.request.Seek != "":
		r.aborted = r.nodes.Seek(input, r.request.Seek, &r.outcome)
	case r.adopts:
		r.aborted = r.nodes.Adopt(input, &r.outcome)
	case r.nodes != nil:
		r.aborted = r.nodes.Run(input, &r.outcome)
	default:
		r.call(t, input)
	}
	r.exit.returned = true
}

func (r *runner) leave() {
	if r.exit.returned {
		return
	}
	value := recover()
	if value == nil { // Goexit
		r.exit.site = userSite(run.Callers())
		return
	}
	p := run.PanicOf(value)
	r.exit.site = userSite(p.Callers)
	r.exit.panicked = true
	r.exit.value = describePanic(p.Value)
	r.exit.stack = p.Stack
}

// settle closes the run: its T, if it needed one of its own, is finished.
func (r *runner) settle(failed, skipped bool, output string) {
	output = logged(output)
	draw.End()
	probe.End()
	r.shared.Finish()
	r.open = false
	r.res, r.outcome.Passed = wire.Outcome{}, r.known.take(r.outcome.Passed)
	oracle := probe.Run{}.Oracle()
	switch {
	case r.exit.panicked:
		r.res.Ending = wire.Panic
		r.res.Key = "panic " + r.exit.site
		if site := crash.Culprit(panicReport(r.exit.value, r.exit.stack)); site != "" && site != r.exit.site && oracle == "" {
			r.res.Former = r.res.Key
			r.res.Key = "panic " + site
		}
		r.res.Text = fmt.Sprintf("panic: %s\n\n%s%s", r.exit.value, output, r.exit.stack)
	case r.outcome.Failure != nil && (oracle == "" || r.nodes == nil): // a node that has violated an oracle has done so first
		r.res = *violation(r.outcome.Failure)
		return
	case failed:
		r.res.Ending = wire.Failed
		r.res.Key = "failed " + failSite(r.exit.site, output)
		r.res.Text = output
	case skipped:
		r.res.Skipped = true
	}
	if oracle != "" {
		r.res.Text = withRecovered(r.res.Text)
		setViolated(&r.res, oracle, probe.Run{}.State())
	}
	r.noteUnchecked()
}

// noteUnchecked makes a run without a failure undecided if a check in this process has had to forget something.
func (r *runner) noteUnchecked() {
	why := probe.Run{}.Unchecked()
	if why == "" || r.res.Ending != wire.OK {
		return
	}
	if r.outcome.Workloads == nil {
		r.outcome.Workloads = new(wire.Workloads)
	}
	r.outcome.Workloads.Undecided, r.outcome.Workloads.Why, r.res.Unchecked = 1, why, why
}

// withRecovered adds the run's violated annotation to the text of a failure that does not mention it.
func withRecovered(text string) string {
	v := probe.Run{}.Violation()
	if v == nil || strings.Contains(text, "ijon: violated: "+v.Oracle) {
		return text
	}
	return "panic: " + v.Error() + "\nthe program has recovered from this panic, so the run went on\n" + text
}

// violation returns the outcome of a run that ends with a failure.
func violation(f *run.Failure) *wire.Outcome {
	o := &wire.Outcome{Former: f.Former, Text: f.Text + "\n"}
	setViolated(o, f.Check, f.State)
	if f.Facts != nil {
		facts := *f.Facts
		facts.Lead, o.Facts = titleOf(o.Key)+facts.Lead, &facts
	}
	return o
}

// setViolated names an outcome after the oracle that its run has violated.
func setViolated(o *wire.Outcome, oracle, state string) {
	o.Ending, o.Check, o.State = wire.Violated, oracle, state
	o.Key = probe.ViolationKey(oracle, state)
	o.Text = titleOf(o.Key) + o.Text
}

func titleOf(key string) string { return "violated: " + key + "\n" }

// exit is how the user's function was left.
type exit struct {
	returned bool
	panicked bool
	value    string // of the panic
	stack    []byte
	site     string // innermost frame of the user
}

// seedOf is the seed of a run of input: the same input has the same
// randomness, and so has each start of a schedule. What is missing of a header
// is zero.
func seedOf(input []byte) uint64 {
	size := len(input)
	if l := probe.Declared(); l.Record > 0 {
		size = l.Header
		input = ordered.Head(input, size)
	}
	h := probe.HashUint(probe.Hash, uint64(size))
	for ; size >= 0; size -= 8 {
		var word [8]byte
		input = input[copy(word[:], input):]
		h = probe.HashUint(h, binary.LittleEndian.Uint64(word[:]))
	}
	return h
}
