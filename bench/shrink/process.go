package shrink

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/rig"
)

// A process is a command that has ended.
type process struct {
	args           []string
	stdout, stderr string
	code           int
	cpu            time.Duration // if it has a limit: user and system time, of all that it has started too
	interrupted    bool
}

func (p *process) failed() error {
	return fmt.Errorf("ijongo %s: exit code %d\n%s", strings.Join(p.args, " "), p.code, p.stderr)
}

// runTimeout keeps a slow run on a busy machine from counting as a hang.
const runTimeout = "-timeout=10m"

// poll is the least time between two readings of the CPU time, each of which reads all of /proc.
const poll = 200 * time.Millisecond

// execute runs the command in the directory of the harness. After a limit of CPU time, unless that
// is 0, it interrupts the command as a terminal would, and after twice as much it kills it.
func (j *Job) execute(ctx context.Context, limit time.Duration, args ...string) (*process, error) {
	var stdout, stderr strings.Builder
	cmd := exec.CommandContext(ctx, j.Command, slices.Insert(slices.Clone(args), 1, runTimeout)...)
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = j.Dir, &stdout, &stderr, &syscall.SysProcAttr{Setpgid: true}
	p, spent := &process{args: args}, func() time.Duration { return 0 }
	if limit > 0 {
		before := descendantsCPU()
		spent = func() time.Duration { return descendantsCPU() - before }
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	ended := make(chan error)
	go func() { ended <- cmd.Wait() }()
	for used := time.Duration(0); ; {
		var next <-chan time.Time
		if limit > 0 { // the earliest that it can be reached
			next = time.After(max(poll, (limit-used)/time.Duration(runtime.NumCPU())))
		}
		select {
		case <-next: // a signal fails only if the command has just ended
			if used = spent(); used >= 2*limit && p.interrupted {
				syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
			} else if used >= limit && !p.interrupted {
				p.interrupted = syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) == nil
			}
		case err := <-ended:
			if _, exited := errors.AsType[*exec.ExitError](err); exited {
				err = ctx.Err()
			}
			rig.Reap()
			p.stdout, p.stderr, p.code, p.cpu = stdout.String(), stderr.String(), cmd.ProcessState.ExitCode(), spent()
			if p.code < 0 { // as a shell has it
				p.code = 128 + int(cmd.ProcessState.Sys().(syscall.WaitStatus).Signal())
			}
			return p, err
		}
	}
}

// descendantsCPU includes orphans if this is the first process of a PID namespace.
func descendantsCPU() time.Duration {
	var own syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_SELF, &own) // fails for other arguments only
	return rig.CPU(os.Getpid()) - time.Duration(own.Utime.Nano()+own.Stime.Nano())
}
