package flake

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/worktime"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/simulator/abi"
	fuzzargs "github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/limits"
)

// A process is one run of a test binary.
type process struct {
	binary    *Binary
	log       string // file
	forked    bool
	simulated bool // it kills its descendants itself, if it exits in order

	pid       int
	status    syscall.WaitStatus
	cpu, wall time.Duration
	killed    bool // it took too long
}

// command returns a process of the binary in a process group of its own, so that what it
// starts ends with it.
func (b *Binary) command(ctx context.Context, args, env []string, out *os.File) *exec.Cmd {
	cmd := exec.Command(b.Path, args...)
	cmd.Dir = b.Dir
	// Variables that make a world are not inherited.
	inherited := slices.DeleteFunc(goenv.From(ctx).List(), func(v string) bool {
		return strings.HasPrefix(v, abi.EnvPrefix) && !strings.HasPrefix(v, abi.EnvC+"=")
	})
	// The tests are not instrumented, so they cannot judge every saved input. The command replays those itself.
	inherited = append(inherited, fuzzargs.EnvSaved+"=skip")
	// The race detector would sleep for a real second at exit. The user's options come last and win.
	cmd.Env = append(append(inherited, env...), "PWD="+b.Dir, "GORACE=atexit_sleep_ms=0 "+os.Getenv("GORACE"))
	cmd.Stdout, cmd.Stderr = out, out
	// What a shell has left open would change the numbers of the test's files.
	cmd.ExtraFiles = make([]*os.File, abi.ForkSocket-3)
	cmd.SysProcAttr = posix.Child(syscall.SIGKILL)
	return cmd
}

// run starts the process and waits for it.
func (p *process) run(ctx context.Context, args, env []string) error {
	out, err := os.Create(p.log)
	if err != nil {
		return err
	}
	defer out.Close() // written by the process alone
	cmd := p.binary.command(ctx, args, env, out)
	if err := cmd.Start(); err != nil {
		return err
	}
	p.pid = cmd.Process.Pid
	return p.supervise(ctx, func() error {
		if err := cmd.Wait(); cmd.ProcessState == nil {
			return err // otherwise the state says more
		}
		state := cmd.ProcessState
		p.status, p.cpu = state.Sys().(syscall.WaitStatus), state.UserTime()+state.SystemTime()
		return nil
	})
}

// supervise calls wait, which returns when the process has ended, and ends the process if it takes
// too long or ctx is done. One that takes too long may print its goroutines first. The time in which
// others had the processors does not count.
func (p *process) supervise(ctx context.Context, wait func() error) error {
	const grace = 2 * time.Second
	begin, tag := time.Now(), tagProcess(p.pid)
	kill := func() { posix.Kill(-p.pid, syscall.SIGKILL) } // an error means that nobody is left
	ended, watched := make(chan struct{}), make(chan struct{})
	// Most runs are over before this goroutine starts.
	watch := time.AfterFunc(min(p.binary.Wall, 50*time.Millisecond), func() {
		defer close(watched)
		outlasts := func(d time.Duration) bool {
			select {
			case <-ended:
			case <-ctx.Done():
			case <-time.After(d):
				return true
			}
			return false
		}
		clock := worktime.Clock{Limit: p.binary.Wall}
		for !p.killed {
			if p.forked {
				posix.Kill(p.pid, abi.ForkMatures) // again, as it may not have run yet
			}
			if !outlasts(clock.Period()) {
				break
			}
			p.killed = clock.Tick(p.pid)
		}
		if p.killed {
			posix.Kill(crash.BusyThread(p.pid), syscall.SIGQUIT) // an error means that it has ended
			outlasts(grace)
		}
		kill()
	})
	release := limits.Host().Guard(kill)
	err := wait()
	if lack := release(); lack != nil {
		err = lack
	}
	p.wall = time.Since(begin)
	if close(ended); watch.Stop() {
		kill()
	} else {
		<-watched
	}
	if !p.simulated || !p.orderly() {
		killTagged(tag) // those that have left the group
	}
	return cmp.Or(ctx.Err(), err)
}

// orderly reports whether the process has exited as tests do when they pass or fail.
func (p *process) orderly() bool { return p.status.Exited() && p.status.ExitStatus() <= 1 }

// ending says how the process has ended, as package os does.
func (p *process) ending() string {
	if p.status.Signaled() {
		return "signal: " + p.status.Signal().String()
	}
	return fmt.Sprint("exit status ", p.status.ExitStatus())
}
