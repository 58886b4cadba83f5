//go:build go1.27

package executor

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/fork"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A cluster with OneProcess can make many runs in that process. They are alike only
// as far as packages keep nothing from one run for the next, and most keep caches. So
//
//   - a trial decides whether the process is used again at all ([Executor.pick]);
//   - a search makes its runs one after the other;
//   - every other run, and each one that has failed in a search, is made in a new process, again
//     and again until its caches are warm ([Executor.settle]). That is a function of the input alone,
//     so what is reported replays.

// A sharedProcess is a process that makes runs for an executor.
type sharedProcess struct {
	cmd         *exec.Cmd
	ask, answer *os.File
	theirs      []*os.File // the files of the process, until it starts
	runs        int
}

const (
	maxAttempts  = 5       // of a schedule in a new process
	maxTurns     = 20000   // of a run without faults. Beyond them a new process costs nothing that counts
	maxRuns      = 200000  // of a process: its clock would overflow
	maxMemory    = 1 << 29 // of a process between two runs
	measureEvery = 64      // runs
)

// processNote says how runs are made. It does not wait long for that: if the trial hangs, so does the
// first run, and that is reported better.
func (e *Executor) processNote() (string, error) {
	if !e.OneProcess {
		return "each machine is a process of its own", nil
	}
	e.deadline = time.Now().Add(5 * time.Second)
	text, err := e.pick()
	e.deadline = time.Time{}
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return "all machines share a process", e.clear()
	}
	return text, err
}

// pick decides whether runs share a process, by the schedule without faults, and says so.
func (e *Executor) pick() (string, error) {
	empty, _ := compiled.Prepare(e.Variants, nil) // it names nothing
	defer func(c *spec.Spec) { e.Spec = c }(e.Spec)
	t, err := e.settle(empty, maxTurns)
	f, _, err := e.verdict(t.ended, err)
	if err != nil {
		return "", err
	}
	e.picked = true
	const left = "what the one before has left in package variables"
	why := ""
	switch {
	case f != nil && t.attempts == 1:
		why = "even one without faults fails"
	case f != nil:
		why = fmt.Sprintf("one fails because of %s (%s)", left, strings.SplitN(f.Text, "\n", 2)[0])
	case t.Turns > maxTurns:
		why = "they are so long that a start does not count"
	case !t.settled:
		why = "one depends on " + left
	default:
		return "all machines share a process, and so do the runs", e.clear()
	}
	e.alone = true
	return "all machines share a process, and each run has a new one: " + why, e.clear()
}

// inOne is once for a cluster in one process.
func (e *Executor) inOne(j *compiled.Job) (f *run.Failure, output []byte, err error) {
	if !e.picked {
		if _, err := e.pick(); err != nil {
			return nil, nil, err
		}
	}
	if j.Experiment != nil && j.Experiment.Selective {
		return e.verdict(e.selective(j))
	}
	var first *run.Failure
	if e.searches && !e.alone {
		first, output, err = e.verdict(e.whole(j))
		if first == nil {
			return nil, output, err
		}
	}
	return e.inNewProcess(j, first)
}

// selective makes the run of an experiment that selects calls by their instants. Warm caches change those instants, so
// the runs that come before it in its process must not depend on whether it fails, as they do in [Executor.settle].
func (e *Executor) selective(j *compiled.Job) (*os.ProcessState, error) {
	if err := e.clear(); err != nil {
		return nil, err
	}
	if j.Experiment.Warm && !e.alone {
		plain := *j
		plain.Experiment = nil
		ended, err := e.whole(&plain)
		if ended != nil || err != nil {
			return ended, err
		}
	}
	return e.whole(j)
}

// inNewProcess makes a run in a new process. First is how it has failed after other runs, or nil.
func (e *Executor) inNewProcess(j *compiled.Job, first *run.Failure) (f *run.Failure, output []byte, err error) {
	t, err := e.settle(j, 1<<63)
	f, output, err = e.verdict(t.ended, err)
	if first != nil && f == nil {
		e.unstable = fmt.Sprintf("the failure %q, which came only after other runs in its process", first.Check)
		e.unrepeated = &run.Withdrawal{Failure: *first, Class: wire.Dismissed, Why: "only after other runs in its process (look for package variables that outlive a run)"}
	}
	return f, output, err
}

// A trial is what has come of the runs of one schedule in a new process.
type trial struct {
	abi.Summary // of the last one
	attempts    int
	settled     bool             // the last two were the same
	ended       *os.ProcessState // if the last one has failed
}

// settle runs a schedule in a new process until it fails, or is the same as the time before. A
// run with too many turns is not made again.
func (e *Executor) settle(j *compiled.Job, turns uint64) (t trial, err error) {
	if err := e.clear(); err != nil {
		return t, err
	}
	for t.attempts = 1; ; t.attempts++ {
		before := t.Summary
		t.ended, err = e.whole(j)
		if t.ended != nil || err != nil {
			return t, err
		}
		t.Summary = e.head.Summary
		t.settled = t.Summary == before
		if t.settled || e.alone || t.Turns > turns || t.attempts == maxAttempts {
			return t, nil
		}
	}
}

// readyShared prepares a run in the process that there is, or else in a new one. Play makes it.
func (e *Executor) readyShared(j *compiled.Job) (play func() (*os.ProcessState, error), err error) {
	if e.process == nil || e.process.exhausted() {
		err = e.renew(j.Scenario.Date)
	} else {
		err = e.dir.Reset()
	}
	return func() (*os.ProcessState, error) { return e.next(j) }, err
}

// next asks the process for a run. It returns how the process has ended, or nil if it goes on.
func (e *Executor) next(j *compiled.Job) (*os.ProcessState, error) {
	p, seed := e.process, make([]byte, 8)
	p.runs++
	binary.LittleEndian.PutUint64(seed, j.Seed)
	if err := p.answer.SetReadDeadline(e.deadline); err != nil {
		return nil, err
	}
	_, err := p.ask.Write(seed)
	if p.cmd.Process == nil { // only now: a process that has waited for its first seed makes another run
		if err := p.start(); err != nil {
			e.process = nil
			return nil, err
		}
	}
	if err == nil {
		if _, err := p.answer.Read(seed); err == nil || errors.Is(err, os.ErrDeadlineExceeded) {
			return nil, err
		}
	}
	e.process = nil // a pipe breaks only when it ends
	return p.wait()
}

// renew prepares a process in a new directory. The next run starts it.
func (e *Executor) renew(date string) error {
	cmd, output, err := e.harness(1, date) // keys of hash functions are the same in all runs
	if err != nil {
		return err
	}
	asked, ask, err := os.Pipe()
	if err != nil {
		closeAll(output)
		return err
	}
	answer, answers, err := os.Pipe()
	if err != nil {
		closeAll(output, asked, ask)
		return err
	}
	cmd.ExtraFiles = []*os.File{asked, answers}
	e.process = &sharedProcess{cmd: cmd, ask: ask, answer: answer, theirs: []*os.File{output, asked, answers}}
	return nil
}

func (p *sharedProcess) start() error {
	err := p.cmd.Start()
	if closeAll(p.theirs...); err != nil {
		closeAll(p.ask, p.answer)
	}
	return err
}

// closeAll closes files that have nothing to write.
func closeAll(files ...*os.File) {
	for _, f := range files {
		f.Close()
	}
}

// clear ends the run and its processes, if there are any, and removes the directory.
func (e *Executor) clear() error {
	if x := e.active; x != nil {
		e.active = nil
		x.abandon()
	}
	if p := e.process; p != nil && p.cmd.Process == nil {
		e.process = nil
		closeAll(append(p.theirs, p.ask, p.answer)...)
	} else if p != nil {
		e.process = nil
		p.cmd.Process.Kill() // an error means that it has ended
		if _, err := p.wait(); err != nil {
			return err
		}
	}
	if head := e.head; head != nil {
		e.head = nil
		fork.ReapAll(head)
		e.callSites = head.CallSites
		if err := unmapHead(head); err != nil {
			return err
		}
	}
	return posix.RemoveAll(string(e.dir))
}

func (p *sharedProcess) wait() (*os.ProcessState, error) {
	defer closeAll(p.ask, p.answer)
	return stateOf(p.cmd, p.cmd.Wait())
}

// exhausted reports whether the process has made too many runs, or has kept too much of them.
func (p *sharedProcess) exhausted() bool {
	if p.runs%measureEvery != 0 {
		return false
	}
	var size, resident int
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/statm", p.cmd.Process.Pid)) // if it has ended, the next run shows that
	fmt.Sscan(string(text), &size, &resident)
	return p.runs >= maxRuns || resident*os.Getpagesize() > maxMemory
}
