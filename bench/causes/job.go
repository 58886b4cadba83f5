package causes

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/rig"
	"github.com/ijongo/ijongo/cmd/bench/stat"
	"github.com/ijongo/ijongo/internal/base/worktime"
)

// A Job is one failure, and how to explain it.
type Job struct {
	Failure
	Command string // ijongo
	Out     string // the path of the files that it writes, without their extensions
}

// A Result is what an explanation has cost, and what it has confirmed.
type Result struct {
	CPU       float64 // in seconds, without the first build
	Lines     int
	Confirmed bool
}

// Run builds the harness, and writes the screen of ijongo explain and its bug report. It counts all CPU time only as
// the first process of a PID namespace.
func (j *Job) Run(ctx context.Context) (r Result, err error) {
	const timeout = "-timeout=10m" // a slow run on a busy machine is no hang
	output, err := exec.CommandContext(ctx, j.Command, "replay", "-q", timeout, j.Scenario).CombinedOutput()
	if exit, ok := errors.AsType[*exec.ExitError](err); !ok || exit.ExitCode() != 1 {
		return r, fmt.Errorf("the scenario does not fail (%v):\n%s", err, output)
	}
	var stderr strings.Builder
	cmd, before := exec.CommandContext(ctx, j.Command, "explain", timeout, "-time=0", "-markdown", j.Out+".md", j.Scenario), worktime.TreeCPU(os.Getpid())
	cmd.Stderr = &stderr
	screen, err := cmd.Output()
	if rig.Reap(); err != nil {
		return r, fmt.Errorf("ijongo explain: %w\n%s", err, &stderr)
	}
	r.CPU = (worktime.TreeCPU(os.Getpid()) - before).Round(100 * time.Millisecond).Seconds()
	r.Lines, r.Confirmed = strings.Count(string(screen), "\n"), strings.Contains(string(screen), "\nCause: ")
	return r, os.WriteFile(j.Out+".txt", screen, 0o644)
}

// Summary says what some results have in common.
func Summary(results []Result) string {
	if len(results) == 0 {
		return "no results"
	}
	var cpu []float64
	confirmed, longest := 0, 0
	for _, r := range results {
		if cpu, longest = append(cpu, r.CPU), max(longest, r.Lines); r.Confirmed {
			confirmed++
		}
	}
	return fmt.Sprintf("%d failures, %d with a confirmed cause; at most %d lines; CPU seconds: median %.0f, most %.0f", len(results), confirmed, longest, stat.Middle(cpu), slices.Max(cpu))
}
