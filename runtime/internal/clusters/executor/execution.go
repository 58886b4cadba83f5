//go:build go1.27

package executor

import (
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/fork"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// An execution is a run in progress. It pauses at the steps that ask for it, when their cue has come
// and before their action is read. The executor may then rewrite the rest of the script: the run
// is the same as one that had this script from the start.
//
// An executor has one at a time. Its head is valid until the executor is cleared.
type execution struct {
	executor *Executor
	head     *abi.Head
	block    *control.Block
	branch   *fork.Branch // nil if it has been played from the start
	over     chan struct{}
	progress uint32 // of the run, when the executor last looked
	made     uint64 // its turns when its timeout last began

	used map[uint32]time.Duration // the CPU time of each of its processes, by ID, at the latest pause

	// Set when it is over.
	ended *os.ProcessState // nil if the process goes on to make other runs
	err   error
}

// begin starts a run. If prepare is not nil, it may add to the control block before.
func (e *Executor) begin(j *compiled.Job, prepare func(*control.Block)) (*execution, error) {
	e.Spec = j.Cluster
	e.meterStart()
	ready := e.readyProcesses
	if e.OneProcess {
		ready = e.readyShared
	}
	play, err := ready(j)
	if err != nil {
		return nil, err
	}
	x := e.newExecution()
	x.block.Metered, x.block.Mutants.On = e.inSearch, e.config.Mutant
	if e.host.sealed { // then the harness function sees less in the run than it has seen here
		x.block.Outline = e.Outline()
	}
	x.block.Load(j.Script)
	x.block.Prepare(j.Experiment, e.Roster())
	if err := e.giveOrder(x.block); err != nil {
		e.active = nil
		return nil, err
	}
	if e.limiter.impose(&x.block.Limit, j.Written || e.request.Drawn); prepare != nil {
		prepare(x.block)
	}
	atomic.StoreUint32(&x.head.Pause, abi.Running)
	x.follow(play)
	return x, nil
}

func (e *Executor) newExecution() *execution {
	e.unplayed = 0
	addCallSites(&e.head.CallSites, &e.callSites)
	e.active = &execution{executor: e, head: e.head, block: e.sharedBlock(), over: make(chan struct{}), used: map[uint32]time.Duration{}}
	e.active.made = e.active.turns()
	e.request.Alive(nil) // one request may take several executions, and each has the whole timeout
	return e.active
}

// addCallSites fills the free entries of a run's table. A reused process may know more than the executor.
func addCallSites(to, from *abi.CallSites) {
	for i, entry := range from {
		if entry != 0 && to[i] == 0 {
			to[i] = entry
		}
	}
}

// follow calls play, which returns when the run is over, in a goroutine.
func (x *execution) follow(play func() (*os.ProcessState, error)) {
	go func() {
		defer close(x.over)
		x.ended, x.err = play()
		atomic.StoreUint32(&x.head.Pause, abi.RunOver)
		wake(&x.head.Pause)
	}()
}

// wait waits until the run pauses or is over.
func (x *execution) wait() (paused bool, err error) {
	for {
		switch state := atomic.LoadUint32(&x.head.Pause); state {
		case abi.Paused:
			if x.block.Status.Showing {
				x.meterPause()
			}
			if x.block.Status.AtStep {
				return true, nil
			}
			x.resume()
		case abi.RunOver:
			<-x.over
			return false, x.err
		default:
			sleepOn(&x.head.Pause, state)
			x.noteProgress()
		}
	}
}

// resume lets a paused run go on.
func (x *execution) resume() {
	if atomic.LoadUint32(&x.head.Pause) != abi.Paused {
		return
	}
	x.block.Status.AtStep, x.block.Status.Showing = false, false
	if atomic.CompareAndSwapUint32(&x.head.Pause, abi.Paused, abi.Running) {
		wake(&x.head.Pause)
	}
}

// finish plays the rest of the script, and returns how the harness has ended.
func (x *execution) finish() (*os.ProcessState, error) {
	for {
		if paused, err := x.wait(); !paused {
			return x.ended, err
		}
		x.advance(nil)
		x.resume()
	}
}

// cut ends a paused run where it is, without the recovery. Its processes hand over their feedback.
func (x *execution) cut() (*os.ProcessState, error) {
	x.block.Script.EndsAtPause = true
	return x.finish()
}

// abandon ends a run that is paused or over. It is cheaper than cut, and gives no feedback.
func (x *execution) abandon() {
	if atomic.LoadUint32(&x.head.Pause) == abi.Paused {
		syscall.Kill(int(x.head.State[0].PID), syscall.SIGKILL) // an error means that it has ended
	}
	<-x.over
}
