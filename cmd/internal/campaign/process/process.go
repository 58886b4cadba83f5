package process

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/death"
	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/limits"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const (
	// Grace is how long a process may take to exit after it was asked to, and how long its last output may take to
	// arrive.
	Grace = 2 * time.Second

	// dumpTime is how long a process may take to print its goroutines after SIGQUIT. It then exits by itself, unless
	// the code under test catches that signal.
	dumpTime = 20 * time.Second
)

// A process is one running copy of the test binary. It is connected to this program by three pipes and a shared file:
//
//   - requests: one JSON line for each input to run. Closing this pipe asks the process to exit.
//   - messages: one JSON line for each result or report.
//   - output: whatever the process writes to stdout and stderr.
//   - shared: the current input and the number of runs, which can still be read after a crash.
type process struct {
	target Target
	cmd    *exec.Cmd
	tab    *meter.Tab

	requests   *os.File
	messages   chan wire.Message // closed when the process has closed its end of the pipe
	output     Output
	shared     *wire.Shared // nil for a process that only describes the target
	sharedPath string

	// The counts of the host when the process started. If they grow, the host may be to blame for its death.
	oomKills uint64
	hits     limits.Hits

	ended      chan struct{} // closed when the process has exited and all its output has been read
	unreadable error         // why its messages could not be decoded; valid after ended
	sacrificed error         // why it was killed to keep this program alive; valid after ended
}

// Counters are the shared memory in which processes count the bins and edges that their runs hit.
type Counters struct {
	File *os.File
	Size *wire.Size
}

// launch starts a process. config says what it is to do, and launch adds the settings of the target.
func (t Target) launch(config wire.Config, counters Counters) (_ *process, err error) {
	p := &process{
		target: t, messages: make(chan wire.Message), ended: make(chan struct{}),
		oomKills: crash.OOMKills(), hits: limits.Host().Hits(),
	}
	p.output.secrets = t.secrets
	config.Target, config.MemLimit, config.Mutant = t.Name, t.MemLimit, t.Mutant
	config.SnapshotMemory = t.SnapshotMemory
	config.NoSnapshots = t.SnapshotMemory < 0
	config.Cover = counters.Size
	config.Masks = t.convertedMasks()
	if config.Mode != wire.Describe {
		if p.sharedPath, err = TempFile(); err != nil {
			return nil, err
		}
		config.Shared = p.sharedPath
		p.shared, err = wire.CreateShared(p.sharedPath)
	}
	if err == nil {
		err = p.start(config, counters.File)
	}
	if err != nil {
		p.unlinkShared()
		return nil, errors.Join(err, p.release())
	}
	return p, nil
}

// TempFile creates an empty file to share with a process, and returns its path. The file is in memory if possible,
// because the process writes to it in every run.
func TempFile() (string, error) {
	f, err := os.CreateTemp(crash.SharedMemory(), "ijongo-*")
	if err != nil {
		return "", err
	}
	return f.Name(), f.Close()
}

// unlinkShared removes the name of the shared file. It is called as soon as the process has opened the file, so that
// nothing is left behind if this program is killed.
func (p *process) unlinkShared() {
	if p.sharedPath != "" {
		os.Remove(p.sharedPath) // it may be gone already
	}
}

// start creates the pipes, starts the command, and begins to read from it. counters may be nil.
func (p *process) start(config wire.Config, counters *os.File) error {
	settings, err := json.Marshal(config)
	if err != nil {
		return err
	}
	outputReader, outputWriter, outputErr := os.Pipe()
	messageReader, messageWriter, messageErr := os.Pipe()
	requestReader, requestWriter, requestErr := os.Pipe()
	// The process gets its own copies of these ends. Ours must be closed, or no reader would ever see EOF.
	defer closeAll(outputWriter, messageWriter, requestReader)

	command := p.target.Command()
	p.cmd = exec.Command(command[0], command[1:]...)
	p.cmd.Dir = p.target.Dir
	// Cmd.Environ sets PWD to Dir. With the user's PWD, os.Getwd would make a run depend on where the command was typed.
	// If a name occurs twice, the later value counts, so the user can override the settings of the Go runtime.
	p.cmd.Env = slices.Concat(goSettings(softLimit(p.target.MemLimit, config.Workers)), p.target.environ(p.cmd.Environ()),
		[]string{crash.EnvShared + "=" + crash.SharedMemory(), wire.EnvConfig + "=" + string(settings)})
	p.cmd.Stdout, p.cmd.Stderr = outputWriter, outputWriter
	p.cmd.ExtraFiles = []*os.File{messageWriter, requestReader} // wire.OutFD and wire.InFD
	if counters != nil {
		p.cmd.ExtraFiles = append(p.cmd.ExtraFiles, counters) // wire.CovFD
	}
	p.cmd.SysProcAttr = posix.Child(syscall.SIGKILL)
	if err = cmp.Or(outputErr, messageErr, requestErr); err == nil {
		err = p.cmd.Start()
	}
	if err != nil {
		closeAll(outputReader, messageReader, requestWriter)
		return fmt.Errorf("cannot start the test binary: %w", err)
	}
	sacrifice(p.cmd.Process.Pid)

	task := wire.Remainder
	if config.Mode == wire.Search {
		task = wire.TaskSearch
	}
	p.tab = p.target.Meter().Open(p.cmd.Process.Pid, task)
	p.requests = requestWriter
	go p.readUntilExit(outputReader, messageReader)
	return nil
}

// softLimit returns the memory that each of some processes should stay within, or 0 for no limit. That is the
// target's limit, or an equal share of the host's free memory if that is less. A process that exceeds its share only
// collects garbage more often, and does not fail.
func softLimit(limit int64, processes int) int64 {
	free := limits.Host().Free().Memory
	share := max(free/int64(max(processes, 1)), LeastNeed.Memory)
	if free != limits.None && (limit == 0 || share < limit) {
		return share
	}
	return limit
}

// goSettings returns the variables that tune the Go runtime of a process. One thread is enough, because each core has
// a process of its own. Collecting garbage less often, until memory is short, makes etcd/raft 14 to 25 % faster.
func goSettings(memory int64) []string {
	env := []string{"GOMAXPROCS=1", "GOGC=400"}
	if memory > 0 {
		env = append(env, fmt.Sprintf("GOMEMLIMIT=%d", memory/4*3))
	}
	return env
}

// closeAll closes ends of pipes, which may be nil. A pipe buffers nothing that closing could lose.
func closeAll(files ...*os.File) {
	for _, f := range files {
		f.Close()
	}
}

// readUntilExit reads the output and the messages until the process has exited. It then kills the children that are
// left, closes the pipes, and closes p.ended.
func (p *process) readUntilExit(output, messages *os.File) {
	defer fatal.OnPanic()
	var readers sync.WaitGroup
	readers.Go(func() { io.Copy(&p.output, output) }) // ends at EOF or at the deadline below
	readers.Go(func() {
		defer close(p.messages)
		defer fatal.OnPanic()
		p.unreadable = p.decode(messages)
	})
	stopGuarding := limits.Host().Guard(p.abandon)
	p.cmd.Wait() // ProcessState says more than the error
	p.tab.Close(p.cpu())
	p.sacrificed = stopGuarding()
	p.killGroup()

	// A child that has left the process group survives, and may keep the pipes open for ever.
	deadline := time.Now().Add(Grace)
	output.SetReadDeadline(deadline)
	messages.SetReadDeadline(deadline)
	readers.Wait()
	closeAll(output, messages, p.requests)
	p.unlinkShared()
	close(p.ended)
}

// cpu returns the CPU time of a process that has exited, and of the children that it has waited for.
func (p *process) cpu() time.Duration {
	if state := p.cmd.ProcessState; state != nil {
		return state.UserTime() + state.SystemTime()
	}
	return 0
}

// decode sends the messages in r to p.messages until r ends. Statements of CPU time go only to the meter.
func (p *process) decode(r io.Reader) error {
	unlinkOnce := sync.OnceFunc(p.unlinkShared)
	d := json.NewDecoder(r)
	for {
		var m wire.Message
		err := d.Decode(&m)
		if errors.Is(err, io.EOF) || errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, io.ErrUnexpectedEOF) {
			return nil // the process has exited, perhaps in the middle of a line
		}
		if err != nil {
			io.Copy(io.Discard, r) // so that the process does not block on a full pipe
			return fmt.Errorf("the test binary wrote something else on descriptor %d, which belongs to ijongo: %w", wire.OutFD, err)
		}
		unlinkOnce() // a process opens the shared file before it sends anything
		p.target.hideIn(&m)
		p.tab.Receive(&m)
		if m.Statement == nil {
			p.messages <- m
		}
	}
}

// These errors say why a process has not answered.
var (
	errExited = errors.New("the process has exited")
	errHung   = errors.New("the process hangs")
)

// answer waits for the message with an outcome, a description or an error, and passes each message to receive, which
// may be nil. It asks hangs once in each period. After an error the process has exited.
func (p *process) answer(ctx context.Context, period time.Duration, hangs func() bool, receive func(wire.Message)) (wire.Message, error) {
	for tick := time.Tick(period); ; {
		select {
		case m, ok := <-p.messages:
			if !ok {
				<-p.ended
				return m, cmp.Or(p.unreadable, errExited)
			}
			if receive != nil {
				receive(m)
			}
			if m.Outcome != nil || m.Description != nil || m.Error != "" {
				return m, nil
			}
		case <-tick:
			if hangs() {
				p.dump()
				return wire.Message{}, errHung
			}
		case <-ctx.Done():
			p.abandon()
			p.wait(Grace)
			return wire.Message{}, ctx.Err()
		}
	}
}

// killGroup kills the process and its children.
func (p *process) killGroup() {
	posix.Kill(-p.cmd.Process.Pid, syscall.SIGKILL) // an error means that none is left
}

// stop asks the process to exit, and does not wait.
func (p *process) stop() { p.requests.Close() }

// abandon kills the process, and does not wait.
func (p *process) abandon() {
	p.tab.Update()
	p.killGroup()
}

// end asks the process to exit, and waits. It kills a process that takes longer than grace.
func (p *process) end() {
	p.stop()
	p.wait(Grace)
}

// dump makes the process print its goroutines and exit, and waits.
func (p *process) dump() {
	p.tab.Update()
	posix.Kill(crash.BusyThread(p.cmd.Process.Pid), syscall.SIGQUIT) // an error means that it has exited
	p.wait(dumpTime)
}

// wait discards the messages of the process until it has exited. It kills the process if that takes longer than limit.
func (p *process) wait(limit time.Duration) {
	defer time.AfterFunc(limit, p.abandon).Stop()
	for range p.messages {
	}
	<-p.ended
}

// release unmaps the shared file. After that, p.shared must not be used.
func (p *process) release() error {
	if p.shared == nil {
		return nil
	}
	return p.shared.Close()
}

// outcome returns the outcome of the run in which the process has died, or was ended as hanging after a timeout.
func (p *process) outcome(hasHung bool, timeout time.Duration) (wire.Outcome, error) {
	if err := p.ownFault(); err != nil {
		return wire.Outcome{}, err
	}
	if hasHung {
		return death.Hang(timeout, p.output.String()), nil
	}
	return death.Outcome(p.cmd.ProcessState, p.output.String()), nil
}

// ownFault returns an error if a target has ended because of ijongo or the host.
func (p *process) ownFault() error {
	if p.sacrificed != nil {
		return p.sacrificed
	}
	printed := p.output.String()
	if err := (crash.Process{Output: printed, State: p.cmd.ProcessState, MemLimit: p.target.MemLimit, OOMKills: p.oomKills}).Err(); err != nil {
		return err
	}
	return crash.Behind(death.LastWords(printed))
}
