package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/replay"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

const inapplicable = target.Inapplicable

// judge plays the scenario of s with up to so many other seeds, 0 being enough, and prints
// the verdict, after the timeline of the run that it is about if that is wanted.
func (s *schedule) judge(ctx context.Context, seeds int, timeline bool, stdout io.Writer) error {
	f := s.scenario
	if seeds == 0 && (s.failure || !s.searched) { // an entry of the corpus stands for one run
		seeds = replay.Enough(f.Scenario)
	}
	v, err := replay.Judge(ctx, s.runner, f.Scenario, seeds)
	if err != nil {
		return err
	}
	for _, change := range changes(f, v) {
		s.target.Logf("%s", change)
	}
	if err := proves(f, v); err != nil {
		return err
	}
	if !replay.Drawn(f.Scenario) { // of which the timeline says it
		for _, idle := range v.Idle {
			s.target.Logf("%s", shortPaths(idleError(f, idle).Error()))
		}
	}
	if known := s.target.Info.Passes; known != "" && v.Result == replay.Passes {
		s.target.Logf("failures that match %q are known, and do not count", known)
	}
	o := v.Outcome
	if timeline && o.Fault != wire.Hang {
		if o.Timeline, err = s.timeline(ctx, replay.WithSeed(f.Scenario, v.Seed), o); err != nil {
			return err
		}
	}
	return s.print(o, describeVerdict(f, v), stdout)
}

// proves returns an error if a verdict is neither a failure nor a pass.
func proves(f *target.Scenario, v *replay.Verdict) error {
	switch v.Result {
	case replay.Inapplicable:
		return f.Errorf(v.Pos, "%s: %s%s", inapplicable, v.Why, withEachSeed(v.Tried))
	case replay.Ineffective:
		var errs []error
		for _, idle := range v.Idle {
			errs = append(errs, idleError(f, idle))
		}
		return errors.Join(append(errs, fmt.Errorf("ijongo: no run of %d fails, but that is no pass: the steps above did not act as written in any of them", v.Tried))...)
	}
	return nil
}

// idleError says which step has had no effect, and why.
func idleError(f *target.Scenario, i wire.Idle) error {
	return f.Errorf(f.Steps[i.Step].Pos, "%s", i.Why)
}

// timeline runs an input again, for the timeline of the run that had the outcome o. If the code is
// not deterministic, it may get that of another one, and says so.
func (s *schedule) timeline(ctx context.Context, input []byte, o wire.Outcome) ([]string, error) {
	traced, err := s.runner.Run(ctx, input, true)
	if err != nil {
		return nil, err
	}
	if traced.Key != o.Key || traced.Played != nil && o.Played != nil && traced.Played.Hash != o.Played.Hash {
		return append(traced.Timeline, fmt.Sprintf("this timeline is of another run than the verdict below: the same seed has made two different ones (%s shows where they diverge)",
			selfCommand("replay", "-diff", pathArg(s.path)))), nil
	}
	return traced.Timeline, nil
}

// rate prints with how many other seeds the scenario of s fails as it expects.
func (s *schedule) rate(ctx context.Context, seeds int, stdout io.Writer) error {
	f := s.scenario
	if f == nil {
		return fmt.Errorf("ijongo replay: -rate is for a scenario, and %s is none (-n repeats any input)", s.path)
	}
	seeds = cmp.Or(seeds, replay.LeastSeeds)
	fails, err := replay.Rate(ctx, s.runner, f.Scenario, seeds, func(o wire.Outcome) bool { return replay.Expected(f.Scenario, o) })
	if err != nil {
		return err
	}
	if fails == 0 { // perhaps it no longer applies
		return s.judge(ctx, seeds, false, stdout)
	}
	if _, err := fmt.Fprintf(stdout, "fails %d of %d\n", fails, seeds); err != nil {
		return err
	}
	return errFound
}

func withEachSeed(tried int) string {
	if tried == 1 {
		return ""
	}
	return fmt.Sprintf(" (no run of %d took all steps)", tried)
}

// changes says why the run is not the one that was recorded.
func changes(f *target.Scenario, v *replay.Verdict) (lines []string) {
	played := v.Outcome.Played
	if played == nil || played.Refused != nil {
		return nil
	}
	if len(f.Machines) > 0 && !slices.Equal(f.Machines, played.Machines) {
		lines = append(lines, fmt.Sprintf("the scenario was made for the machines %s, and the harness has %s", strings.Join(f.Machines, " "), strings.Join(played.Machines, " ")))
	}
	if f.Run == 0 || v.Exact {
		return lines
	}
	what := "the code or the harness has changed"
	if f.Go != "" && f.Go != played.Go {
		what = fmt.Sprintf("it was recorded with %s, and this is %s", f.Go, played.Go)
	} else if f.Tool != "" && f.Tool != campaign.Version() {
		what = fmt.Sprintf("the code or the harness has changed, or ijongo (it was %s, and is %s)", f.Tool, campaign.Version())
	}
	return append(lines, fmt.Sprintf("seed %d does not make the recorded run: %s", f.Seed, what))
}

// describeVerdict says what the runs have shown.
func describeVerdict(f *target.Scenario, v *replay.Verdict) string {
	switch {
	case v.Result == replay.Passes:
		return fmt.Sprintf("passes with %s, of which %d took all steps; %s\n", plural.Of(v.Tried, "seed"), v.Effective, failedBefore(f))
	case v.Unexpected:
		return fmt.Sprintf("fails with seed %d, but not with %q: none of %s did\n", v.Seed, f.Expect, plural.Of(v.Tried, "seed"))
	case v.Tried > 1:
		return fmt.Sprintf("fails with seed %d, after %d that did not\n", v.Seed, v.Tried-1)
	case v.Exact:
		return "fails in the very run that was recorded\n"
	}
	return fmt.Sprintf("fails with seed %d\n", v.Seed)
}

// failedBefore says what a pass is worth.
func failedBefore(f *target.Scenario) string {
	switch {
	case f.Seeds == 0:
		return "how often it failed before is not recorded"
	case f.Fails == 0:
		return fmt.Sprintf("before, it failed only with its own seed and with none of %d others, so this proves little (search again: ijongo fuzz)", f.Seeds)
	}
	return fmt.Sprintf("before, it failed with %d of %d", f.Fails, f.Seeds)
}

// stored reports whether a byte input of a cluster is there because it has failed once.
func (s *schedule) stored() bool {
	_, _, inTests := target.InTestdata(filepath.Dir(s.path), "fuzz")
	return s.desc.Scenarios && (s.failure || inTests)
}

// judgeBytes is judge for a stored byte input that has just passed. If it has no scenario
// beside it, nothing says for which aims and machines it was made, and the pass comes with a
// warning unless the user has named them.
func (s *schedule) judgeBytes(ctx context.Context, seeds int, named, timeline bool, stdout io.Writer) error {
	if s.scenario != nil {
		s.target.Logf("that run passes; trying other seeds of %s", near(s.scenario.Path))
		return s.judge(ctx, seeds, timeline, stdout)
	}
	converted, _, err := s.target.Info.Scenario(ctx, s.runner, s.target.Package.Dir, s.input)
	if err != nil {
		return err
	}
	s.scenario = &target.Scenario{Scenario: converted, Path: s.path}
	s.target.Logf("the input passes; trying its faults with other seeds")
	if s.recordedKey != "" {
		converted.Expect = s.recordedKey
	}
	if err := s.judge(ctx, seeds, timeline, stdout); err != nil || named || s.recordedKey != "" {
		return err
	}
	s.target.Logf("that proves little: a byte input does not record its aims and machines "+
		"(if it was found with -aim, give that; if the harness had other machines, restore them; if the bug is fixed, keep it as a scenario: %s)",
		selfCommand("convert", pathArg(s.path)))
	return nil
}
