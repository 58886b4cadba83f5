package flake

import (
	"errors"
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/internal/simulator/abi"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// leastSpace is what a run needs for its log and its report.
const leastSpace = 1 << 20

// ourFault returns a [crash.Error] if ijongo or the host has spoiled a run, which then says
// nothing about the test.
func (p *process) ourFault(r *Run) error {
	if p.killed {
		return nil
	}
	if !p.orderly() {
		if err := (crash.Process{Output: r.Log, Status: p.status, OOMKills: p.binary.Scratch.oomKills}).Err(); err != nil {
			return err
		}
	}
	unreported := p.simulated && r.Cause == ""
	if p.status.ExitStatus() == 0 && !unreported {
		return nil
	}
	if err := crash.Behind(r.Log); err != nil {
		return err
	}
	return crash.Full(p.binary.Scratch.Dir, leastSpace) // then neither the log nor the report can say it
}

// denial returns what the simulator says in a log that it has denied a child process or C, or "".
func denial(log string) string {
	for line := range strings.Lines(log) {
		_, said, _ := strings.Cut(strings.TrimSpace(line), crash.Prefix)
		if said, confined := strings.CutSuffix(said, abi.Confined); confined || strings.Contains(said, abi.CalledByC) {
			return said
		}
	}
	return ""
}

// inRun says in which run an error has happened.
func inRun(err error, name string, w *World) error {
	ours, ok := errors.AsType[*crash.Error](crash.Explain(err))
	if !ok {
		return fmt.Errorf("%s: %w", name, err)
	}
	if w != nil {
		name += fmt.Sprint(" with seed ", w.Seed)
	}
	return &crash.Error{Lack: ours.Lack, Detail: name + ": " + ours.Detail, Err: ours.Err}
}
