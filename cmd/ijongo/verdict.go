package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/replay"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

const inapplicable = "the scenario no longer applies"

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
	for _, change := range f.changes(v) {
		s.target.logf("%s", change)
	}
	if v.Result == replay.Inapplicable {
		return f.errorf(v.Pos, "%s: %s%s", inapplicable, v.Why, withEachSeed(v.Tried))
	}
	o := v.Outcome
	if timeline && o.Fault != wire.Hang {
		traced, err := s.runner.Run(ctx, replay.WithSeed(f.Scenario, v.Seed), true)
		if err != nil {
			return err
		}
		o.Timeline = traced.Timeline
	}
	return s.print(o, f.verdict(v), stdout)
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
func (f *scenarioFile) changes(v *replay.Verdict) (lines []string) {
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

// verdict says what the runs have shown.
func (f *scenarioFile) verdict(v *replay.Verdict) string {
	switch {
	case v.Result == replay.Passes:
		return fmt.Sprintf("passes with %s, of which %d took all steps; %s\n", plural.Of(v.Tried, "seed"), v.Applied, f.before())
	case v.Unexpected:
		return fmt.Sprintf("fails with seed %d, but not with %q: none of %s did\n", v.Seed, f.Expect, plural.Of(v.Tried, "seed"))
	case v.Tried > 1:
		return fmt.Sprintf("fails with seed %d, after %d that did not\n", v.Seed, v.Tried-1)
	case v.Exact:
		return "fails in the very run that was recorded\n"
	}
	return fmt.Sprintf("fails with seed %d\n", v.Seed)
}

// before says what a pass is worth.
func (f *scenarioFile) before() string {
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
	_, _, inTests := inTestdata(filepath.Dir(s.path), "fuzz")
	return s.desc.Scenarios && (s.failure || inTests)
}

// judgeBytes is judge for a stored byte input that has just passed. If it has no scenario
// beside it, nothing says for which aims and machines it was made, and the pass is an error
// unless the user vouches for them.
func (s *schedule) judgeBytes(ctx context.Context, seeds int, vouched, timeline bool, stdout io.Writer) error {
	if s.scenario != nil {
		s.target.logf("that run passes; trying other seeds of %s", near(s.scenario.path))
		return s.judge(ctx, seeds, timeline, stdout)
	}
	converted, _, err := s.target.info.Scenario(ctx, s.runner, s.target.pkg.Dir, s.input)
	if err != nil {
		return err
	}
	s.scenario = &scenarioFile{converted, s.path}
	s.target.logf("the input passes; trying its faults with other seeds")
	if s.recordedKey != "" {
		converted.Expect = s.recordedKey
		return s.judge(ctx, seeds, timeline, stdout)
	}
	var out strings.Builder
	if err := s.judge(ctx, seeds, timeline, &out); err != nil || vouched {
		if _, failed := io.WriteString(stdout, out.String()); failed != nil {
			return failed
		}
		return err
	}
	return fmt.Errorf("%s: passes, which proves nothing: a byte input does not record its aims and machines "+
		"(if it was found with -aim, give that; if the harness had other machines, restore them; if the bug is fixed, keep it as a scenario: %s)",
		s.path, selfCommand("convert", pathArg(s.path)))
}
