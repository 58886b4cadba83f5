//go:build go1.27

package executor

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Simulates reports whether this program was built with the simulation: then it writes
// a report.
func Simulates() bool {
	removeStale()
	dir := dirOf(os.Getpid())
	if os.Mkdir(string(dir), 0o700) != nil {
		return false
	}
	defer posix.RemoveAll(string(dir))
	report := dir.Report()
	cmd, err := command("^$", inherited(), abi.EnvSeed+"=1", abi.EnvReport+"="+report)
	if err != nil || cmd.Run() != nil {
		return false
	}
	_, err = os.Stat(report)
	return err == nil
}

// inherited returns the variables of this process that are the same in a search and in a replay.
func inherited() []string {
	return slices.DeleteFunc(os.Environ(), func(v string) bool { return !isInherited(v) })
}

func isInherited(variable string) bool {
	own := strings.HasPrefix(variable, abi.EnvPrefix) && !strings.HasPrefix(variable, abi.EnvC+"=")
	return !own && !strings.HasPrefix(variable, "GOMEMLIMIT=") && !strings.HasPrefix(variable, "GOGC=")
}

// command starts this program again, with two lists of variables.
func command(test string, base []string, env ...string) (*exec.Cmd, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(self, "-test.run="+test, "-test.timeout=0")
	cmd.Env = append(base, env...)
	if (probe.Run{}).Race() {
		cmd.Env = append(cmd.Env, raceOptions())
	}
	cmd.SysProcAttr = attributes()
	return cmd, nil
}

// readyProcesses prepares a run with a process for each machine. Play makes it.
func (e *Executor) readyProcesses(j *compiled.Job) (play func() (*os.ProcessState, error), err error) {
	cmd, output, err := e.harness(j.Seed, j.Scenario.Date)
	if err != nil {
		return nil, err
	}
	return func() (*os.ProcessState, error) {
		defer output.Close()
		return stateOf(cmd, runTogether(cmd))
	}, nil
}

// stateOf returns how a command has ended, given the error of its Wait. An exit code is no error.
func stateOf(cmd *exec.Cmd, err error) (*os.ProcessState, error) {
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		return nil, err
	}
	return cmd.ProcessState, nil
}

// harness makes a new directory, and returns the command of the harness and the file for its output.
func (e *Executor) harness(seed uint64, date string) (*exec.Cmd, *os.File, error) {
	if err := e.clear(); err != nil {
		return nil, nil, err
	}
	if err := os.Mkdir(string(e.dir), 0o700); err != nil {
		return nil, nil, err
	}
	if err := makeSparse(e.dir.Machines()); err != nil {
		return nil, nil, err
	}
	var err error
	if e.head, err = mapHead(e.dir.Machines()); err != nil {
		return nil, nil, err
	}
	packets := "/" // a name of the same length, so that the processes have the same memory
	if e.request.Trace && len(e.Protocols) > 0 {
		packets = "*"
	} else if e.request.Trace || e.request.Census && cutsPower(e.played) {
		packets = "+"
	} else if e.request.Journal {
		packets = "="
	}
	env := []string{fmt.Sprintf("%s=%020d", abi.EnvSeed, seed), abi.EnvMachine + "=0:" + e.dir.Machines(),
		abi.EnvReport + "=" + packets + e.dir.Report(), abi.EnvRun + "=" + string(e.dir),
		fmt.Sprintf("%s=%020dns", abi.EnvRecovery, *e.Recovery), wire.EnvKnown + "=" + os.Getenv(wire.EnvKnown)}
	env = append(env, abi.EnvDate+"="+cmp.Or(date, abi.FixedDate))
	if turns := os.Getenv(abi.EnvTurns); turns != "" {
		env = append(env, abi.EnvTrace+"="+turns)
	}
	cmd, err := command("^"+e.test+"$", e.host.variables(), env...)
	if err == nil {
		err = e.host.seal(cmd, string(e.dir))
	}
	if err != nil {
		return nil, nil, err
	}
	output, err := os.OpenFile(e.dir.Output(), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	cmd.Stdout, cmd.Stderr = output, output
	return cmd, output, err
}

func makeSparse(name string) error {
	if err := os.WriteFile(name, nil, 0o600); err != nil {
		return err
	}
	return os.Truncate(name, abi.SharedSize)
}

// cutsPower reports whether a run may lose writes. Only then does a census need the simulator's reports.
func cutsPower(s *scenario.Scenario) bool {
	return s != nil && slices.ContainsFunc(s.Steps, func(step scenario.Step) bool { return step.Verb == scenario.PowerCut })
}
