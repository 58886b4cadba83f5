package refine

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A failure may depend on anything that only the instrumented copy has: annotations, sidecars, or random
// numbers and map orders that follow from the input. Plain go test then passes, or fails by luck. So it counts
// as a regression test only after the saved input has failed in a build without instrumentation.

// The plain build runs an input at least as often as it was run to confirm the failure. It then continues until it
// reaches one of these limits.
const (
	enoughPlainRuns = 100
	enoughPlainTime = 2 * time.Second
)

// A sleep takes no time in the instrumented copy, but may take hours in the plain build. These limits end the trials.
// For a hang, the timeout of each run is added.
const (
	plainRunTimeout   = 3 * time.Second  // for one run
	plainTotalTimeout = 10 * time.Second // for all runs
)

// worthPlainBuild reports whether plain go test may fail with the input, and it is worth a build to find out.
func (r *Refiner) worthPlainBuild(f *folder.Failure) bool {
	isReproducible := f.GoFile != "" && f.Hits > 0
	needsCopy := f.InCopy || len(f.Chain) > 0 // a trigger needs its annotation
	// With shrinking off, the user wants no further work. An input of events is tried anyway: otherwise its note
	// would say that it needs the copy, and package sim would refuse it in plain go test.
	isWanted := !r.Unminimized || f.Events
	return r.Target.BuildPlain != nil && isReproducible && !needsCopy && isWanted
}

// tryPlain sets GoTestCount if plain go test fails with the saved input as reliably as the copy does.
func (r *Refiner) tryPlain(ctx context.Context, f *folder.Failure) error {
	if !r.worthPlainBuild(f) {
		return nil
	}
	if depends, err := r.mayDependOnClock(ctx, f); depends || err != nil {
		return err
	}
	binary := r.Folder.PlainBinary()
	if !r.builtPlain {
		err := r.Target.BuildPlain(ctx, binary)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil { // the harness may need what a sidecar adds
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
// plain go test then prove nothing, because all of them happen at about the same time. Nodes have a rule of their own.
func (r *Refiner) mayDependOnClock(ctx context.Context, f *folder.Failure) (bool, error) {
	if !r.Description.Draws || f.Ending == wire.Hang { // each run of a hang would cost the timeout
		return false, nil
	}
	if s := f.Parsed; s != nil && engines.OfScenario(s).RunsInWorker() {
		return r.nodesUseClock(ctx, s)
	}
	own, err := r.runner.Run(ctx, f.Input, false)
	mayHaveUsed := own.UsedClock || repro.Fatal(own.Ending) // a process that has died cannot report UsedClock
	if err != nil || !mayHaveUsed {
		return false, err
	}
	defer r.runner.Fresh()
	began := time.Now()
	j := judge.Judge{Harness: r.runner.Harness(r.Description)}
	for o, err := range j.Reseeded(ctx, f.ParsedInput(), enoughPlainRuns) {
		if err != nil || !o.FailsWith(f.Key) {
			return true, err
		}
		if time.Since(began) > plainTotalTimeout {
			return true, nil // the remaining seeds might pass
		}
	}
	return false, nil
}

// nodesUseClock reports whether nodes use package time in a scenario. In plain go test that clock almost stands still
// while their timers fire, so the scenario may fail there because nothing expires, even after a fix. A fixed run gets
// to other code than the failing run, so this also tries the scenario without its last steps.
func (r *Refiner) nodesUseClock(ctx context.Context, s *scenario.Scenario) (bool, error) {
	const mostLeftOut = 40
	defer r.runner.Fresh()
	for leftOut := range min(len(s.Steps), mostLeftOut) + 1 {
		c := s.Clone()
		c.Steps = c.Steps[:len(c.Steps)-leftOut]
		o, err := r.runner.Run(ctx, c.Format(), false)
		if err != nil || o.UsedClock {
			return true, err
		}
		if o.Ending == wire.Hang { // each further run might cost the timeout
			break
		}
	}
	return false, nil
}

// hangTime returns how long a run has to last in order to count as a hang, or 0 if f is not a hang.
func (r *Refiner) hangTime(f *folder.Failure) time.Duration {
	if f.Ending == wire.Hang {
		return r.Timeout
	}
	return 0
}

// countPlain runs the input repeatedly in the plain binary, and sets f.GoTestCount if it fails often enough.
// It returns [context.DeadlineExceeded] if the runs take too long.
func (r *Refiner) countPlain(ctx context.Context, binary string, f *folder.Failure) error {
	ctx, cancel := context.WithTimeout(ctx, plainTotalTimeout+time.Duration(f.Runs)*r.hangTime(f))
	defer cancel()
	var rate lab.Rate
	began := time.Now()
	hasBudget := func() bool { return rate.Runs < enoughPlainRuns && time.Since(began) < enoughPlainTime }
	for rate.Runs < f.Runs || hasBudget() {
		fails, err := r.failsPlain(ctx, binary, f)
		if err != nil {
			return err
		}
		if !fails && !f.Flaky() {
			return nil // the copy fails every time, so the plain build is less reliable
		}
		rate.Add(fails)
	}
	if rate.Hits > 0 && !lab.ClearlyBelow(rate, lab.Rate{Hits: f.Hits, Runs: f.Runs}) {
		f.GoTestCount = rate.Tries()
	}
	return nil
}

// failsPlain reports whether one run of a plain test binary has a failure.
func (r *Refiner) failsPlain(ctx context.Context, binary string, f *folder.Failure) (bool, error) {
	test := r.Target.Name + "/" + f.Name
	timeout := r.hangTime(f) // for go test, 0 means no timeout
	ctx, cancel := context.WithTimeout(ctx, timeout+plainRunTimeout)
	defer cancel()
	// Without these variables, the note in the saved input would decide the result.
	plain := process.Target{Binary: binary, Dir: r.Target.Dir, Unset: f.Unset, Env: []string{args.EnvSaved + "=skip", args.EnvTrial + "=1"}}
	printed, failed, err := plain.RunTest(ctx, test, timeout)
	return failed && shownBy(f, printed, test), err
}

// shownBy reports whether the verbose output of a failing test binary shows f in a test.
func shownBy(f *folder.Failure, printed, test string) bool {
	_, printed, ran := strings.Cut(printed, "=== RUN   "+test+"\n")
	passed := strings.Contains(printed, "--- PASS: "+test) || strings.Contains(printed, "--- SKIP: "+test)
	hung := strings.Contains(printed, "panic: test timed out")
	shouldHang := f.Ending == wire.Hang
	if !ran || passed || hung != shouldHang {
		return false
	}
	if f.Ending == wire.Panic {
		return strings.Contains(printed, "panic: ")
	}
	_, message, _ := strings.Cut(f.Text, "\n") // the first line is the engine's
	namesCheck := strings.Contains(message, f.Check)
	if !namesCheck {
		return true // there is no name to look for, so any failure of the test counts
	}
	return strings.Contains(printed, f.Check)
}
