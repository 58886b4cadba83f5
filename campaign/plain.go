package campaign

import (
	"context"
	"errors"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/args"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A failure may depend on anything that only the instrumented copy has: annotations, sidecars, or random
// numbers and map orders that follow from the input. Plain go test then passes, or fails by luck. So it counts
// as a regression test only after the saved input has failed in a build without instrumentation.

// That build runs an input as often as its confirmation has, and then up to these limits.
const (
	plainRuns = 100
	plainTime = 2 * time.Second
)

// A sleep takes no time in the copy, but may take hours in that build. These limits end the trials. A hang
// gets its timeout in addition.
const (
	plainRunLimit = 3 * time.Second
	plainLimit    = 10 * time.Second
)

// note returns the note for the input of a failure in testdata.
func (t *triage) note(f *Failure) (n args.Note) {
	if t.Target.BuildPlain == nil {
		return n
	}
	b := t.Folder.info.buildFlags(t.Target.Dir)
	n = args.Note{Annotations: b.Annotations, Instrument: b.Instrument, Skip: b.Skip, Tags: b.Tags, Race: goenv.Env(t.Target.Env).Race()}
	n.NeedsCopy = f.GoTestCount == 0 && f.Hits > 0 && t.desc.Has(wire.PlainTests)
	if tries := f.tries(); tries > 1 {
		n.Repeat = tries
	}
	return n
}

// worthPlainBuild reports whether the result of plain go test is open, and is needed. With shrinking off, the
// user wants no further work, but package sim refuses an input that has not been tried.
func (r *refiner) worthPlainBuild(f *Failure) bool {
	mayFail := f.GoFile != "" && f.Hits > 0 && !f.InCopy && len(f.Chain) == 0 // a trigger needs its annotation
	return r.Target.BuildPlain != nil && mayFail && (f.Events || !r.Unminimized)
}

// tryPlain sets GoTestCount if plain go test fails with the saved input as reliably as the copy does.
func (r *refiner) tryPlain(ctx context.Context, f *Failure) error {
	if !r.worthPlainBuild(f) {
		return nil
	}
	if depends, err := r.mayDependOnClock(ctx, f); depends || err != nil {
		return err
	}
	binary := r.Folder.plainBinary()
	if !r.builtPlain {
		if err := r.Target.BuildPlain(ctx, binary); ctx.Err() != nil {
			return ctx.Err()
		} else if err != nil { // the harness may need what a sidecar adds
			r.Logf("plain go test does not build: %s", quote.Line(err.Error()))
			return nil
		}
		r.builtPlain = true
	}
	err := r.countPlain(ctx, binary, f)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		r.Logf("plain go test takes too long with the failing input (does the code sleep?)")
		return nil
	}
	return err
}

// mayDependOnClock reports whether a failing run uses the clock, and does not fail with every seed. Trials of
// plain go test then prove nothing, because all of them happen at about the same time.
func (r *refiner) mayDependOnClock(ctx context.Context, f *Failure) (bool, error) {
	if !r.desc.Draws || f.Fault == wire.Hang { // each run of a hang would cost the timeout
		return false, nil
	}
	own, err := r.runner.Run(ctx, f.Input, false)
	mayHaveUsed := own.UsedClock || repro.Fatal(own.Fault) // a dead process does not tell
	if err != nil || !mayHaveUsed {
		return false, err
	}
	defer r.runner.Fresh()
	began := time.Now()
	j := judge.Judge{Harness: r.runner.harness(r.desc)}
	for o, err := range j.Reseeded(ctx, f.Input, plainRuns) {
		if err != nil || !o.FailsWith(f.Key) || time.Since(began) > plainLimit {
			return true, err
		}
	}
	return false, nil
}

// hangTime returns how long a run has to last in order to show a failure.
func (r *refiner) hangTime(f *Failure) time.Duration {
	if f.Fault == wire.Hang {
		return r.Timeout
	}
	return 0
}

// countPlain makes the trials of tryPlain. It returns [context.DeadlineExceeded] if they take too long.
func (r *refiner) countPlain(ctx context.Context, binary string, f *Failure) error {
	ctx, cancel := context.WithTimeout(ctx, plainLimit+time.Duration(f.Runs)*r.hangTime(f))
	defer cancel()
	var rate lab.Rate
	for began := time.Now(); rate.Runs < f.Runs || rate.Runs < plainRuns && time.Since(began) < plainTime; {
		fails, err := r.failsPlain(ctx, binary, f)
		if err != nil || !fails && !f.Flaky() {
			return err
		}
		rate.Add(fails)
	}
	if rate.Hits > 0 && !lab.ClearlyBelow(rate, lab.Rate{Hits: f.Hits, Runs: f.Runs}) {
		f.GoTestCount = rate.Tries()
	}
	return nil
}

// failsPlain reports whether one run of a plain test binary has a failure.
func (r *refiner) failsPlain(ctx context.Context, binary string, f *Failure) (bool, error) {
	test := r.Target.Name + "/" + f.Name
	timeout := r.hangTime(f) // 0 is none
	ctx, cancel := context.WithTimeout(ctx, timeout+plainRunLimit)
	defer cancel()
	var printed output
	cmd := exec.CommandContext(ctx, binary, "-test.v", "-test.paniconexit0", "-test.run="+test, "-test.timeout="+timeout.String())
	cmd.Dir = r.Target.Dir
	cmd.Env = append(cmd.Environ(), args.EnvSaved+"=skip") // the file still has its note
	cmd.Stdout = &printed
	cmd.Stderr = &printed
	cmd.SysProcAttr = attributes(syscall.SIGKILL)
	cmd.WaitDelay = grace
	if err := cmd.Start(); err != nil {
		return false, err
	}
	sacrifice(cmd.Process.Pid)
	_, failed := errors.AsType[*exec.ExitError](cmd.Wait())
	posix.Kill(-cmd.Process.Pid, syscall.SIGKILL) // an error means that it has left no process
	return failed && f.shownBy(printed.String(), test), ctx.Err()
}

// shownBy reports whether the verbose output of a failing test binary shows this failure in a test.
func (f *Failure) shownBy(printed, test string) bool {
	_, printed, ran := strings.Cut(printed, "=== RUN   "+test+"\n")
	passed := strings.Contains(printed, "--- PASS: "+test) || strings.Contains(printed, "--- SKIP: "+test)
	hung := strings.Contains(printed, "panic: test timed out")
	if !ran || passed || hung != (f.Fault == wire.Hang) {
		return false
	}
	if f.Fault == wire.Panic {
		return strings.Contains(printed, "panic: ")
	}
	_, message, _ := strings.Cut(f.Text, "\n") // the first line is the engine's
	return !strings.Contains(message, f.Oracle) || strings.Contains(printed, f.Oracle)
}
