package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/command/savedgoal"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// saveGoal is ijongo cmin -goal.
func saveGoal(ctx context.Context, t *target.Target, r *process.Runner, goal string, stdout io.Writer) error {
	saved, err := savedgoal.Save(ctx, t, r, goal)
	if f, ok := errors.AsType[*savedgoal.Failure](err); ok {
		return &exitError{1, fmt.Sprintf("ijongo cmin: nothing is changed, since a saved scenario fails: %s (fix that first: %s)",
			quote.Line(f.Key), selfCommand("replay", pathArg(f.Path)))}
	} else if err != nil {
		return fmt.Errorf("ijongo cmin: -goal %s: %w", quote.Line(goal), err)
	}
	for _, bin := range saved.Missing {
		t.Logf("not saved, as no stored run hits it and passes: %s", quote.Line(bin))
	}
	if err := write(stdout, report.Shortest(saved.Suspicions)); err != nil {
		return err
	}
	if saved.MeetsKnown {
		t.Logf("some of the runs go past a known failure, so the test needs the search's flag: %s", selfCommand("test", "-known", t.Info.Passes))
	}
	_, err = fmt.Fprintf(stdout, "saved %s of the goal %s in %s with %s: %s\nCommit that directory, and ijongo test replays it.\n",
		plural.Of(saved.Bins, "bin"), goal, plural.Of(saved.Scenarios, "scenario"), plural.Of(saved.Steps, "step"), near(saved.Dir))
	return err
}

// replayGoal replays the saved scenarios of a goal. They fail if one of their runs does, or if they keep too few bins.
func (r *regressions) replayGoal(ctx context.Context, index string, w io.Writer) error {
	result, err := savedgoal.Check(ctx, ownSource(w), index, r.with, r.known)
	if err != nil {
		return err
	}
	keep := cmp.Or(r.keepBins, savedgoal.DefaultKept)
	if err := write(w, report.Goal(result, keep, r.withFlags())); err != nil || result.Kept() >= keep && len(result.Failures) == 0 {
		return err
	}
	return errFound
}
