package campaign

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/limits"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// grace is how long a target may take to end in order, and how long its last output may
// take to arrive.
const grace = 2 * time.Second

// printing is how long a target may take to print its goroutines. It ends by itself then,
// unless it catches the signal.
const printing = 20 * time.Second

// A Target is a test binary and the fuzz function in it.
type Target struct {
	Binary string // path of the test binary
	Dir    string // where it runs: the directory of its package
	Name   string // FuzzXxx

	Env   []string // NAME=VALUE, in addition to those of this process
	Unset []string // the names of variables that it does not get

	// Optional has the names of the variables that it gets, and whose values no failure records.
	Optional []string
	secrets  secrets // their values, after HideValues

	MemLimit int64 // of a process, in bytes; 0 is none

	// SnapshotMemory bounds the snapshots that a process keeps of a simulated cluster, in bytes.
	// 0 is wire.DefaultSnapshotMemory, and with a negative number it keeps none.
	SnapshotMemory int64

	// Mutant is the switch of all runs, in a build with mutants; see On in the runtime's type Mutants.
	Mutant int

	// BuildPlain writes the package's test binary without instrumentation to a path. If it is nil, no failure
	// is tried in plain go test.
	BuildPlain func(ctx context.Context, path string) error

	// Checks is what the build knows of the checks. If it is nil, a scenario passes although its check is gone.
	Checks *judge.Code

	// Edges are those of the binary's counters. Without them, the branches that nodes take have no places.
	Edges []*cover.Edge

	pace  *pace  // holds back the runs of its Runners; may be nil
	meter *meter // counts the CPU time of its processes; may be nil
	lanes int    // how many processes a Runner may have; 0 until that is known
}

// Command returns the command that starts the target.
func (t Target) Command() []string {
	return []string{t.Binary, "-test.run=^" + t.Name + "$", "-test.paniconexit0", "-test.timeout=0"}
}

// A process is one running target.
type process struct {
	cmd        *exec.Cmd
	shared     *wire.Shared
	file       string              // of shared
	messages   <-chan wire.Message // closed when the target has closed its end
	requests   *os.File            // closing it ends the target in order
	output     output
	ended      chan struct{} // closed when the target has ended and all its output was read
	unreadable error         // why reading messages ended early
	memLimit   int64
	oomKills   uint64      // of the host, before it started
	hits       limits.Hits // likewise
	sacrificed error       // why it was killed to keep the campaign alive, once it has ended
	meter      *meter
	tab        tab
}

// launch starts the target in the mode of config. It counts coverage in the file
// coverage, which may be nil.
func (t Target) launch(config wire.Config, coverage *os.File) (*process, error) {
	p := &process{ended: make(chan struct{}), memLimit: t.MemLimit, oomKills: crash.OOMKills(), hits: limits.Host().Hits()}
	p.output.secrets = t.secrets
	if p.meter, p.tab.task = t.meter, wire.Remainder; config.Mode == wire.Search {
		p.tab.task = wire.TaskSearch
	}
	config.Target, config.MemLimit, config.Mutant = t.Name, t.MemLimit, t.Mutant
	config.Masks = t.convertedMasks()
	config.SnapshotMemory, config.NoSnapshots = t.SnapshotMemory, config.NoSnapshots || t.SnapshotMemory < 0
	if config.Mode != wire.Describe {
		path, err := tempFile()
		if err != nil {
			return nil, err
		}
		p.file, config.Shared = path, path
		if p.shared, err = wire.CreateShared(path); err != nil {
			return nil, errors.Join(err, os.Remove(path))
		}
	}
	if err := p.start(t, config, coverage); err != nil {
		p.forget()
		return nil, errors.Join(err, p.release())
	}
	return p, nil
}

// convertedMasks returns [wire.Config.Masks]. Each process needs it anew, because a search may rewrite the file.
func (t Target) convertedMasks() string {
	stored, err := textfile.Read(filepath.Join(t.Dir, wire.MasksFile(t.Name)), textfile.MaxSize)
	if err != nil {
		return "" // a target that has masks reads the file too, and reports the error
	}
	if text := migrate.Masks(textfile.Decode(stored)); !bytes.Equal(text, stored) {
		return string(text)
	}
	return ""
}

// tempFile makes a file to share with a target. It is in memory if possible, because the
// target writes it all the time.
func tempFile() (string, error) {
	f, err := os.CreateTemp(crash.SharedMemory(), "ijongo-*")
	if err != nil {
		return "", err
	}
	return f.Name(), f.Close()
}

// forget removes the name of the shared file. That happens as soon as the target has
// opened it, so that a killed campaign leaves no file.
func (p *process) forget() {
	if p.file != "" {
		os.Remove(p.file) // it may be gone already
	}
}

func (p *process) start(t Target, config wire.Config, coverage *os.File) error {
	pipes, err := newPipes()
	if err != nil {
		return err
	}
	settings, err := json.Marshal(config)
	if err != nil {
		return err
	}
	command := t.Command()
	p.cmd = exec.Command(command[0], command[1:]...)
	p.cmd.Dir = t.Dir
	// Cmd.Environ sets PWD. With that of the user, os.Getwd would make a run depend on where the command was typed.
	p.cmd.Env = environment(append(t.environ(p.cmd.Environ()), crash.EnvShared+"="+crash.SharedMemory()), string(settings), softLimit(t.MemLimit, config.Workers))
	p.cmd.Stdout, p.cmd.Stderr = pipes.theirs[0], pipes.theirs[0]
	p.cmd.ExtraFiles = []*os.File{pipes.theirs[1], pipes.theirs[2]} // wire.OutFD, wire.InFD
	if coverage != nil {
		p.cmd.ExtraFiles = append(p.cmd.ExtraFiles, coverage) // wire.CovFD
	}
	p.cmd.SysProcAttr = attributes(syscall.SIGKILL)
	err = p.cmd.Start()
	closeAll(pipes.theirs[:]...)
	if err != nil {
		closeAll(pipes.ours[:]...)
		return fmt.Errorf("cannot start the test binary: %w", err)
	}
	sacrifice(p.cmd.Process.Pid)
	p.requests = pipes.ours[2]
	messages := make(chan wire.Message)
	p.messages = messages
	go p.follow(pipes.ours[0], pipes.ours[1], messages)
	return nil
}

// softLimit returns the memory that one of so many processes is to keep within, or 0. A process that
// exceeds its share of the host only collects more often: that is no failure.
func softLimit(limit int64, processes int) int64 {
	free := limits.Host().Free().Memory
	if share := max(free/int64(max(processes, 1)), leastNeed.Memory); free != limits.None && (limit == 0 || share < limit) {
		return share
	}
	return limit
}

// environment returns env for a target. It gets one P, because it is one goroutine and
// every core has a target. It collects garbage less often, as long as there is memory:
// that makes etcd/raft 14 to 25 % faster.
func environment(env []string, settings string, memory int64) []string {
	out := []string{"GOMAXPROCS=1", "GOGC=400"}
	if memory > 0 {
		out = append(out, fmt.Sprintf("GOMEMLIMIT=%d", memory/4*3))
	}
	out = append(out, env...) // of two equal names the later counts
	return append(out, wire.EnvConfig+"="+settings)
}

// pipes are for the output, the messages and the requests of a target.
type pipes struct{ ours, theirs [3]*os.File }

func newPipes() (*pipes, error) {
	p := new(pipes)
	for i := range p.ours {
		r, w, err := os.Pipe()
		if err != nil {
			closeAll(p.ours[:]...)
			closeAll(p.theirs[:]...)
			return nil, err
		}
		p.ours[i], p.theirs[i] = r, w
	}
	p.ours[2], p.theirs[2] = p.theirs[2], p.ours[2] // requests go the other way
	return p, nil
}

func closeAll(files ...*os.File) {
	for _, f := range files {
		if f != nil {
			f.Close() // a pipe: nothing is buffered that could fail
		}
	}
}

// follow reads the output and the messages of the target until it has ended. Then it
// kills the processes that the target started.
func (p *process) follow(printed, sent *os.File, messages chan<- wire.Message) {
	defer fatal.OnPanic()
	var readers sync.WaitGroup
	readers.Go(func() { io.Copy(&p.output, printed) }) // ends at EOF or the deadline below
	readers.Go(func() {
		defer close(messages)
		defer fatal.OnPanic()
		p.unreadable = p.decode(sent, messages)
	})
	release := limits.Host().Guard(p.abandon)
	p.cmd.Wait() // the state says more than the error
	p.meter.reaped(p)
	p.sacrificed = release()
	p.signalAll(syscall.SIGKILL)
	deadline := time.Now().Add(grace) // for children that left the process group
	printed.SetReadDeadline(deadline)
	sent.SetReadDeadline(deadline)
	readers.Wait()
	closeAll(printed, sent, p.requests)
	p.forget()
	close(p.ended)
}

func (p *process) decode(r io.Reader, messages chan<- wire.Message) error {
	var once sync.Once
	d := json.NewDecoder(r)
	for {
		var raw json.RawMessage
		var m wire.Message
		err := d.Decode(&raw)
		if err == nil {
			err = p.output.secrets.unmarshal(raw, &m)
		}
		if err != nil {
			if errors.Is(err, io.EOF) || errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, io.ErrUnexpectedEOF) {
				return nil // ended, or died in the middle of a line
			}
			io.Copy(io.Discard, r) // so that the target does not block
			return fmt.Errorf("the test binary wrote something else on descriptor %d, which belongs to ijongo: %w", wire.OutFD, err)
		}
		once.Do(p.forget) // it sends messages, so it has opened the file
		p.meter.receive(p, &m)
		if m.Statement == nil {
			messages <- m
		}
	}
}

// signalAll sends s to the target and the processes that it started.
func (p *process) signalAll(s syscall.Signal) {
	// An error means that no process is left.
	posix.Kill(-p.cmd.Process.Pid, s)
}

// stop asks the target to end.
func (p *process) stop() { p.requests.Close() }

// kill ends the target and waits for its end. Messages that arrive in between are lost.
func (p *process) kill() {
	p.abandon()
	p.drain()
}

// abandon ends the target without waiting for it.
func (p *process) abandon() {
	p.meter.beforeKill(p)
	p.signalAll(syscall.SIGKILL)
}

// dump ends the target after it has printed its goroutines.
func (p *process) dump() {
	p.meter.beforeKill(p)
	posix.Kill(crash.BusyThread(p.cmd.Process.Pid), syscall.SIGQUIT) // an error means that it has ended
	defer time.AfterFunc(printing, p.abandon).Stop()
	p.drain()
}

// end asks the target to end, and kills it if it does not.
func (p *process) end() {
	p.stop()
	defer time.AfterFunc(grace, p.abandon).Stop()
	p.drain()
}

func (p *process) drain() {
	for range p.messages {
	}
	<-p.ended
}

// release releases the memory that is shared with the target. After that, Input, Execs
// and Running can no longer be read.
func (p *process) release() error {
	if p.shared == nil {
		return nil
	}
	return p.shared.Close()
}
