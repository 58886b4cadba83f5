//go:build go1.27

package executor

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/timeline"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// debugPoll is the time between two looks at a process that waits for a debugger, or has one.
const debugPoll = 20 * time.Millisecond

// debug serves a request with a stop. It stops only in the run that gives the verdict, which may leave out a crash.
func (e *Executor) debug(request *run.Request) (run.Outcome, error) {
	plain := *request
	plain.Stop = nil
	o, err := e.serveAndRecheck(&plain)
	if err != nil {
		return o, err
	}
	return e.serve(request, e.withheld)
}

// onceOrDebug is once, with the stop that the campaign may have asked for.
func (e *Executor) onceOrDebug(j *compiled.Job) (*run.Failure, []byte, error) {
	f, output, err := e.once(j)
	stop := e.request.Stop
	if stop == nil || err != nil {
		return f, output, err
	}
	b, err := e.breakpoint(stop, timeline.Read(output, e.Roster(), j.Scenario).Records)
	if err != nil {
		return nil, nil, err
	}
	if e.OneProcess {
		if err := e.warm(j); err != nil {
			return nil, nil, err
		}
	}
	x, err := e.begin(j, func(*control.Block) { e.head.Breakpoint = b })
	if err != nil {
		return nil, nil, err
	}
	watched := make(chan error, 1)
	go func() { watched <- x.watchBreakpoint() }()
	ended, err := x.finish()
	if other := <-watched; other != nil {
		err = other
	}
	return e.verdict(ended, err)
}

// breakpoint returns where a run with these records is to stop.
func (e *Executor) breakpoint(stop *wire.Stop, records []wire.Record) (abi.Breakpoint, error) {
	b := abi.Breakpoint{State: abi.PauseAsked, Machine: int32(e.Roster().Number(stop.Machine)), At: int64(stop.At)}
	if b.Machine < 0 {
		return b, fmt.Errorf("no machine %s", stop.Machine)
	}
	if e.OneProcess {
		b.Machine = 0
	}
	if stop.Step < 0 {
		return b, nil
	}
	for _, record := range records {
		if record.Kind == wire.Injected && record.Step == stop.Step {
			b.At = int64(record.At)
			return b, nil
		}
	}
	return b, fmt.Errorf("step %d does nothing in this run (name a step that the timeline shows)", stop.Step)
}

// warm leaves a process of a cluster as it is before the attempt that counts; see [Executor.settle].
func (e *Executor) warm(j *compiled.Job) error {
	t, err := e.settle(j, 1<<63)
	if err == nil {
		err = e.clear()
	}
	for n := 1; n < t.attempts && err == nil; n++ {
		_, err = e.whole(j)
	}
	return err
}

// watchBreakpoint reports the process that stops, and releases it when a debugger holds it
// instead: it goes on when that continues, or detaches. It returns when the run is over.
func (x *execution) watchBreakpoint() error {
	b := &x.head.Breakpoint
	if !x.await(func() bool { return atomic.LoadUint32(&b.State) == abi.Paused }) {
		return nil
	}
	state := &x.head.State[b.Machine]
	pid := int(state.PID)
	x.executor.request.Stopped(wire.Stopped{PID: pid, At: time.Duration(b.At)})
	// A process that ends in order passes the turn first. Without that the others would wait forever.
	killed := func() bool {
		return !running(pid) && int(atomic.LoadUint32(&state.PID)) == pid && atomic.LoadUint32(&state.Turn) != 0
	}
	x.await(func() bool { return traced(pid) || killed() })
	atomic.StoreUint32(&b.State, abi.Running)
	wake(&b.State)
	if b.Machine == 0 || !x.await(killed) { // with machine 0 the run ends
		return nil
	}
	syscall.Kill(int(x.head.State[0].PID), syscall.SIGKILL) // an error means that it has ended
	return errors.New("the machine was killed from outside (detach the debugger to let the run go on)")
}

// await reports whether something comes true before the run is over.
func (x *execution) await(holds func() bool) bool {
	tick := time.NewTicker(debugPoll)
	defer tick.Stop()
	for !holds() {
		select {
		case <-x.over:
			return false
		case <-tick.C:
		}
	}
	return true
}

// running reports whether a process is there, and is no zombie.
func running(pid int) bool {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	return err == nil && !bytes.Contains(status, []byte("\nState:\tZ"))
}

// traced reports whether a debugger has attached to all threads of a process.
func traced(pid int) bool {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/status", pid)) // the pattern is right
	for _, name := range threads {
		if status, err := os.ReadFile(name); err != nil || bytes.Contains(status, []byte("\nTracerPid:\t0\n")) {
			return false
		}
	}
	return len(threads) > 0
}
