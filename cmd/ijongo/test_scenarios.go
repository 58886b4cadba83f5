package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/gotest"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/flake/format"
	"github.com/ijongo/ijongo/cmd/internal/project/patterns"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// regressions are the stored failures and saved goals that ijongo test replays.
type regressions struct {
	tests    []stored.Test
	idle     []string  // the packages that have a cluster, and nothing to replay
	others   bool      // -run selects a test that go test runs
	env      goenv.Env // without -with, which a replay applies itself
	with     []string
	keepBins float64 // the percentage of its saved bins that a goal has to keep
	logf     func(format string, args ...any)
	replays  format.Replays                // the verdicts so far
	early    map[stored.Test]format.Replay // the verdicts from before go test

	sidecars    []string // of -annotations
	known       string   // of -known
	testsFailed bool     // go test has failed, or a gate of its coverage
}

// findRegressions finds the stored failures of the packages, and of the harness modules below them.
// It leaves in a.Packages the patterns whose tests are to run, which may be none.
func findRegressions(ctx context.Context, source target.Source, a *gotest.Args, with []string) (*regressions, error) {
	r := &regressions{env: withBuildFlags(goenv.From(ctx), a), with: with, logf: source.Logf}
	if source.Bundle != nil {
		return r, nil
	}
	selected, err := source.Select(ctx, a.Packages)
	if err != nil {
		return nil, err
	}
	run, skip := a.Value("run"), a.Value("skip")
	if err := errors.Join(stored.CheckPattern("run", run), stored.CheckPattern("skip", skip)); err != nil {
		return nil, fmt.Errorf("ijongo test: %w", err)
	}
	if a.Packages = selected.Own; len(a.Packages) > 0 {
		listed, err := stored.List(ctx, a.Packages, run, skip)
		if err != nil {
			return nil, err
		}
		r.add(listed)
	} else if len(a.Rest) > 1 {
		return nil, fmt.Errorf("ijongo test: %s is no flag of ijongo or go test, and no test runs that could take it (ijongo test -h lists the flags)", quote.Line(a.Rest[1]))
	}
	for _, m := range selected.Modules {
		if err := r.addModule(ctx, m, run, skip); err != nil {
			return nil, err
		}
	}
	if run != "" && len(r.tests) == 0 && !r.others && !a.Has("bench") {
		return nil, fmt.Errorf("ijongo test: -run %s selects no test and no stored failure, so nothing would be tested (-run=FuzzXxx selects all failures of that function)", quote.Line(run))
	}
	return r, nil
}

// withBuildFlags returns env with those flags of go test that change the program, so that replays test the same one.
func withBuildFlags(env goenv.Env, a *gotest.Args) goenv.Env {
	for _, name := range []string{"asmflags", "gcflags", "ldflags", "mod", "toolexec"} {
		if a.Has(name) {
			env = env.WithFlags("-" + name + "=" + a.Value(name))
		}
	}
	return env
}

// addModule adds the stored failures of another module, and says what else it has.
func (r *regressions) addModule(ctx context.Context, m *patterns.Module, run, skip string) error {
	there := "cd " + quote.Shell(pathArg(m.Dir)) + " && " + selfCommand("test", "./...")
	if m.Named && m.HasTests {
		return fmt.Errorf("ijongo test: the tests in %s belong to another module (write %s)", m, there)
	}
	listed, err := stored.ListModule(ctx, m, run, skip)
	if err != nil {
		return fmt.Errorf("ijongo test: the module in %s: %w", m, err)
	}
	if err := target.CheckIdle(ctx, m); err != nil {
		return err
	}
	r.logf("the module in %s has %s to replay", m, countTests(listed.Tests))
	if m.HasTests {
		r.logf("its other tests are left out (write %s)", there)
	}
	r.add(listed)
	return nil
}

// add takes the results of [stored.List], and names the files that are skipped.
func (r *regressions) add(listed *stored.Listing) {
	r.idle = append(r.idle, listed.Idle...)
	r.others = r.others || listed.Others
	for _, file := range listed.Strays {
		r.logf("skipped %s: only the scenarios in testdata/scenarios are replayed (move it there, or run %s)",
			quote.Line(near(file)), selfCommand("replay", pathArg(file)))
	}
	for _, t := range listed.Tests {
		r.tests = ordered.Add(r.tests, t)
	}
}

// skipFailing replays the saved inputs of bytes and of nodes, and keeps go test from running those that fail. It would
// report them a second time, and end at a panic. It skips all saved hangs, for which it would wait ten minutes.
// The result done is set if -run names one failing input, so that go test has nothing left to run.
func (r *regressions) skipFailing(ctx context.Context, a *gotest.Args) (done bool, err error) {
	r.early = map[stored.Test]format.Replay{}
	for _, t := range r.tests {
		if t.InGoTest && !t.IsGoal() {
			if r.early[t], err = r.verdict(ctx, t); err != nil {
				return false, err
			}
		}
		fails := r.early[t].Code == 1 || r.early[t].Code != 0 && t.IsScenario
		if fails || t.IsHang() {
			pattern := "^" + strings.Replace(regexp.QuoteMeta(t.Name), "/", "$/^", 1) + "$"
			a.Flags = append(a.Flags, "-skip="+strings.TrimPrefix(a.Value("skip")+"|"+pattern, "|")) // the last -skip counts
		}
		done = done || fails && a.Value("run") == t.Name
	}
	return done, nil
}

// replay replays the stored failures, and prints each verdict as text.
func (r *regressions) replay(ctx context.Context, w io.Writer) error {
	for _, pkg := range r.idle {
		r.logf("%s: no scenario was replayed, and no cluster has run (ijongo fuzz searches it; if it has testdata/scenarios, check -run, -skip and .gitignore)", pkg)
	}
	for _, t := range r.tests {
		replay, err := r.verdict(ctx, t)
		if err != nil {
			return err
		}
		word := "ok  "
		if replay.Code != 0 {
			word = "FAIL"
		}
		r.replays = append(r.replays, replay)
		if _, err := fmt.Fprintf(w, "%s\t%s\n%s\n", word, near(t.File), doc.Indent(replay.Output)); err != nil {
			return err
		}
	}
	return nil
}

// verdict replays a stored failure, unless it has been replayed before go test.
func (r *regressions) verdict(ctx context.Context, t stored.Test) (format.Replay, error) {
	if replay, ok := r.early[t]; ok {
		return replay, nil
	}
	ctx = r.env.Context(ctx)
	var printed bytes.Buffer
	began := time.Now()
	err := r.replayOne(ctx, t, &printed)
	if errors.Is(err, simulator.ErrPlatform) {
		return format.Replay{}, err
	}
	code := exitCode(ctx, err, &printed, &printed)
	return format.Replay{Package: t.Package, Test: t.Name, File: t.File, Code: code, Output: printed.String(), Wall: time.Since(began)}, ctx.Err()
}

func (r *regressions) replayOne(ctx context.Context, t stored.Test, w io.Writer) error {
	if t.IsGoal() {
		return r.replayGoal(ctx, t.File, w)
	}
	argv := slices.Concat(r.withFlags(), r.knownFlags(t), []string{"-q", t.File})
	if !t.InGoTest || len(r.sidecars) == 0 {
		return runReplay(ctx, argv, w, w)
	}
	// The input has to pass in its recorded build too, because the sidecars may lack the check that it has violated.
	var recorded bytes.Buffer
	if failed := runReplay(ctx, argv, &recorded, &recorded); failed != nil {
		_, err := recorded.WriteTo(w)
		return cmp.Or(err, failed)
	}
	var flags []string
	for _, sidecar := range r.sidecars {
		flags = append(flags, "-annotations", sidecar)
	}
	return runReplay(ctx, append(flags, argv...), w, w)
}

// knownFlags returns the flag -known for the replay of a scenario that a search with that flag has saved. It never
// accepts the failure that the scenario expects, because the scenario would then pass as fixed.
func (r *regressions) knownFlags(t stored.Test) []string {
	if r.known == "" || !t.IsScenario {
		return nil
	}
	s, err := judge.ReadScenario(t.File)                                                         // the replay reports an error
	if err != nil || !s.KnownIsOfSearch() || regexp.MustCompile(r.known).MatchString(s.Expect) { // the flag has compiled it
		return nil
	}
	return []string{"-known", r.known}
}

// withFlags returns the flags -with of a replay.
func (r *regressions) withFlags() (args []string) {
	for _, version := range r.with {
		args = append(args, "-with", version)
	}
	return args
}

// demandBins takes the value of -keep-bins.
func (r *regressions) demandBins(percent float64) error {
	switch r.keepBins = percent; {
	case percent != 0 && !(1 <= percent && percent <= 100):
		return fmt.Errorf("ijongo test: -keep-bins %v (a percentage from 1 to 100, such as 90)", percent)
	case percent > 0 && !slices.ContainsFunc(r.tests, stored.Test.IsGoal):
		return errors.New("ijongo test: -keep-bins: none of the selected tests is a saved goal (save one with ijongo cmin -goal TAG)")
	}
	return nil
}

// countTests says how many stored failures and saved goals there are.
func countTests(tests []stored.Test) string {
	failures := len(slices.DeleteFunc(slices.Clone(tests), stored.Test.IsGoal))
	switch goals := plural.Of(len(tests)-failures, "saved goal"); failures {
	case len(tests):
		return plural.Of(failures, "stored failure")
	case 0:
		return goals
	default:
		return plural.Of(failures, "stored failure") + " and " + goals
	}
}

// failed returns the names of the replays that have not passed.
func (r *regressions) failed() (names []string) {
	for _, replay := range r.replays {
		if replay.Code != 0 {
			names = append(names, quote.Line(replay.Test))
		}
	}
	return names
}

// summary counts the replays, and names those that have not passed.
func (r *regressions) summary() string {
	text := countTests(r.tests[:len(r.replays)]) + " replayed"
	if failed := r.failed(); len(failed) > 0 {
		return fmt.Sprintf("%s, %d not passing: %s", text, len(failed), strings.Join(failed, ", "))
	}
	if r.testsFailed {
		return text + " without a failure, but the other tests have failed"
	}
	return text + ", all passing"
}

// summarize prints the summary, if anything has been replayed.
func (r *regressions) summarize(w io.Writer) (err error) {
	if len(r.replays) > 0 {
		_, err = fmt.Fprintln(w, r.summary())
	}
	return err
}

// err returns the summary as a failure, or nil if all replays have passed.
func (r *regressions) err() error {
	if len(r.failed()) == 0 {
		return nil
	}
	return &exitError{1, "ijongo test: " + r.summary()}
}
