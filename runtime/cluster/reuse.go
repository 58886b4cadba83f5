package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fork"
)

// A cluster with [Cluster.OneProcess] can make many runs in that process. They are alike only
// as far as packages keep nothing from one run for the next, and most keep caches. So
//
//   - a trial decides whether the process is used again at all ([runner.pick]);
//   - a search makes its runs one after the other;
//   - every other run, and each one that has failed in a search, is made in a new process, again
//     and again until its caches are warm ([runner.settle]). That is a function of the input alone,
//     so what is reported replays.

// The pipes of such a process: it reads the seed of each run, and writes a byte when that is over.
const askFD, answerFD = 3, 4

// repeat is the process. It ends when a run fails, or nobody asks for another one.
func repeat(describe func(*Cluster)) {
	ask, answer := os.NewFile(askFD, "ask"), os.NewFile(answerFD, "answer")
	for seed := make([]byte, 8); ; {
		if _, err := io.ReadFull(ask, seed); err != nil {
			os.Exit(0)
		}
		must(inside(binary.LittleEndian.Uint64(seed), func() {
			c, err := newCluster(describe)
			misused(err)
			c.lead()
		}))
		_, err := answer.Write(seed[:1])
		must(err)
	}
}

// A host is a process that makes runs for a runner.
type host struct {
	cmd         *exec.Cmd
	ask, answer *os.File
	theirs      []*os.File // the files of the process, until it starts
	runs        int
}

const (
	mostAttempts = 5       // of a schedule in a new process
	mostTurns    = 20000   // of a run without faults. Beyond them a new process costs nothing that counts
	mostRuns     = 200000  // of a process: its clock would overflow
	mostMemory   = 1 << 29 // of a process between two runs
	weighEvery   = 64      // runs
)

// note says how runs are made. It does not wait long for that: if the trial hangs, so does the
// first run, and that is reported better.
func (r *runner) note() (string, error) {
	if !r.OneProcess {
		return "each machine is a process of its own", nil
	}
	r.deadline = time.Now().Add(5 * time.Second)
	text, err := r.pick()
	if r.deadline = (time.Time{}); errors.Is(err, os.ErrDeadlineExceeded) {
		return "all machines share a process", r.clear()
	}
	return text, err
}

// pick decides whether runs share a process, by the schedule without faults, and says so.
func (r *runner) pick() (string, error) {
	empty, _ := r.prepare(nil) // it names nothing
	t, err := r.settle(empty, mostTurns)
	v, _, err := r.verdict(t.ended, err)
	if err != nil {
		return "", err
	}
	r.picked = true
	const left = "what the one before has left in package variables"
	why := ""
	switch {
	case v != nil && t.attempts == 1:
		why = "even one without faults fails"
	case v != nil:
		why = fmt.Sprintf("one fails because of %s (%s: %s)", left, v.check, strings.SplitN(v.detail, "\n", 2)[0])
	case t.Turns > mostTurns:
		why = "they are so long that a start does not count"
	case !t.settled:
		why = "one depends on " + left
	default:
		return "all machines share a process, and so do the runs", r.clear()
	}
	r.alone = true
	return "all machines share a process, and each run has a new one: " + why, r.clear()
}

// inOne is once for a cluster in one process.
func (r *runner) inOne(j *job) (v *violation, output []byte, err error) {
	if !r.picked {
		if _, err := r.pick(); err != nil {
			return nil, nil, err
		}
	}
	var first *violation
	if r.searches && !r.alone {
		if first, output, err = r.verdict(r.whole(j)); first == nil {
			return nil, output, err
		}
	}
	return r.afresh(j, first)
}

// afresh makes a run in a new process. First is how it has failed after other runs, or nil.
func (r *runner) afresh(j *job, first *violation) (v *violation, output []byte, err error) {
	t, err := r.settle(j, 1<<63)
	if v, output, err = r.verdict(t.ended, err); first != nil && v == nil {
		fuzz.Unstable(fmt.Sprintf("the failure %q, which came only after other runs in its process", first.check))
	}
	return v, output, err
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
func (r *runner) settle(j *job, turns uint64) (t trial, err error) {
	if err := r.clear(); err != nil {
		return t, err
	}
	for t.attempts = 1; ; t.attempts++ {
		before := t.Summary
		if t.ended, err = r.whole(j); t.ended != nil || err != nil {
			return t, err
		}
		t.Summary, err = r.folder.summary()
		if t.settled = t.Summary == before; err != nil || t.settled || r.alone || t.Turns > turns || t.attempts == mostAttempts {
			return t, err
		}
	}
}

// readyHost prepares a run in the process that there is, or else in a new one. Play makes it.
func (r *runner) readyHost(j *job) (play func() (*os.ProcessState, error), err error) {
	if r.host == nil || r.host.worn() {
		err = r.renew(j.scenario.Date)
	} else {
		err = r.folder.sweep()
	}
	return func() (*os.ProcessState, error) { return r.next(j) }, err
}

// next asks the process for a run. It returns how the process has ended, or nil if it goes on.
func (r *runner) next(j *job) (*os.ProcessState, error) {
	p, seed := r.host, make([]byte, 8)
	p.runs++
	binary.LittleEndian.PutUint64(seed, j.seed)
	if err := p.answer.SetReadDeadline(r.deadline); err != nil {
		return nil, err
	}
	_, err := p.ask.Write(seed)
	if p.cmd.Process == nil { // only now: a process that has waited for its first seed makes another run
		if err := p.start(); err != nil {
			r.host = nil
			return nil, err
		}
	}
	if err == nil {
		if _, err := p.answer.Read(seed); err == nil || errors.Is(err, os.ErrDeadlineExceeded) {
			return nil, err
		}
	}
	r.host = nil // a pipe breaks only when it ends
	return p.wait()
}

// sweep removes what the run before has left.
func (f folder) sweep() error {
	left, _ := filepath.Glob(f.file("disk-*")) // the pattern is right
	for _, name := range append(left, f.touched()) {
		if err := os.RemoveAll(name); err != nil {
			return err
		}
	}
	return os.Truncate(f.output(), 0)
}

// renew prepares a process in a new folder. The next run starts it.
func (r *runner) renew(date string) error {
	cmd, output, err := r.harness(1, date) // keys of hash functions are the same in all runs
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
	r.host = &host{cmd: cmd, ask: ask, answer: answer, theirs: []*os.File{output, asked, answers}}
	return nil
}

func (p *host) start() error {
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
func (r *runner) clear() error {
	if l := r.live; l != nil {
		r.live = nil
		l.abandon()
	}
	if p := r.host; p != nil && p.cmd.Process == nil {
		r.host = nil
		closeAll(append(p.theirs, p.ask, p.answer)...)
	} else if p != nil {
		r.host = nil
		p.cmd.Process.Kill() // an error means that it has ended
		if _, err := p.wait(); err != nil {
			return err
		}
	}
	if head := r.head; head != nil {
		r.head = nil
		fork.ReapAll(head)
		if err := unmapHead(head); err != nil {
			return err
		}
	}
	return os.RemoveAll(string(r.folder))
}

func (p *host) wait() (*os.ProcessState, error) {
	defer p.ask.Close()
	defer p.answer.Close()
	var exit *exec.ExitError
	if err := p.cmd.Wait(); err != nil && !errors.As(err, &exit) {
		return nil, err
	}
	return p.cmd.ProcessState, nil
}

// worn reports whether the process has made too many runs, or has kept too much of them.
func (p *host) worn() bool {
	if p.runs%weighEvery != 0 {
		return false
	}
	var size, resident int
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/statm", p.cmd.Process.Pid)) // if it has ended, the next run shows that
	fmt.Sscan(string(text), &size, &resident)
	return p.runs >= mostRuns || resident*os.Getpagesize() > mostMemory
}
