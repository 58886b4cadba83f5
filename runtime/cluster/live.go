package cluster

import (
	"os"
	"sync/atomic"
	"syscall"

	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fork"
)

// A live is a run in progress. It pauses at the steps that ask for it, when their cue has come
// and before their action is read. The runner may then rewrite the rest of the script: the run
// is the same as one that had this script from the start.
//
// A runner has one at a time. Its head is valid until the runner is cleared.
type live struct {
	runner *runner
	head   *abi.Head
	desk   *desk
	branch *fork.Branch // nil if it has been played from the start
	over   chan struct{}

	// Set when it is over.
	ended *os.ProcessState // nil if the process goes on to make other runs
	err   error
}

// begin starts a run. If prepare is not nil, it may add to the desk before.
func (r *runner) begin(j *job, prepare func(*desk)) (*live, error) {
	ready := r.readyProcesses
	if r.OneProcess {
		ready = r.readyHost
	}
	play, err := ready(j)
	if err != nil {
		return nil, err
	}
	l := r.newLive()
	if l.desk.load(j.script); prepare != nil {
		prepare(l.desk)
	}
	atomic.StoreUint32(&l.head.Pause, abi.Running)
	l.follow(play)
	return l, nil
}

func (r *runner) newLive() *live {
	r.unplayed = 0
	r.live = &live{runner: r, head: r.head, desk: deskOf(r.head), over: make(chan struct{})}
	return r.live
}

// follow calls play, which returns when the run is over, in a goroutine.
func (l *live) follow(play func() (*os.ProcessState, error)) {
	go func() {
		defer close(l.over)
		l.ended, l.err = play()
		atomic.StoreUint32(&l.head.Pause, abi.RunOver)
		wake(&l.head.Pause)
	}()
}

// wait waits until the run pauses or is over.
func (l *live) wait() (paused bool, err error) {
	for {
		switch state := atomic.LoadUint32(&l.head.Pause); state {
		case abi.Paused:
			return true, nil
		case abi.RunOver:
			<-l.over
			return false, l.err
		default:
			sleepOn(&l.head.Pause, state)
		}
	}
}

// resume lets a paused run go on.
func (l *live) resume() {
	if atomic.CompareAndSwapUint32(&l.head.Pause, abi.Paused, abi.Running) {
		wake(&l.head.Pause)
	}
}

// finish plays the rest of the script, and returns how the harness has ended.
func (l *live) finish() (*os.ProcessState, error) {
	for {
		if paused, err := l.wait(); !paused {
			return l.ended, err
		}
		fuzz.Alive(nil)
		l.resume()
	}
}

// cut ends a paused run where it is, without the recovery. Its processes hand over their feedback.
func (l *live) cut() (*os.ProcessState, error) {
	l.desk.script.cut = true
	return l.finish()
}

// abandon ends a run that is paused or over. It is cheaper than cut, and gives no feedback.
func (l *live) abandon() {
	if atomic.LoadUint32(&l.head.Pause) == abi.Paused {
		syscall.Kill(int(l.head.State[0].PID), syscall.SIGKILL) // an error means that it has ended
	}
	<-l.over
}
