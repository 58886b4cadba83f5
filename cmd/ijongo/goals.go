package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/cover/table"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/command/closure"
	"github.com/ijongo/ijongo/internal/target"
)

// saveGoal is ijongo cmin -goal.
func saveGoal(ctx context.Context, t *target.Target, r *campaign.Runner, goal string, stdout io.Writer) error {
	saved, err := closure.Save(ctx, t, r, goal)
	if f, ok := errors.AsType[*closure.Failure](err); ok {
		return &exitError{1, fmt.Sprintf("ijongo cmin: nothing is changed, since a saved scenario fails: %s (fix that first: %s)",
			quote.Line(f.Key), selfCommand("replay", pathArg(f.Path)))}
	} else if err != nil {
		return fmt.Errorf("ijongo cmin: -goal %s: %w", quote.Line(goal), err)
	}
	for _, bin := range saved.Missing {
		t.Logf("not saved, as no stored run hits it and passes: %s", quote.Line(bin))
	}
	_, err = fmt.Fprintf(stdout, "saved %s of the goal %s in %s with %s: %s\nCommit that directory, and ijongo test replays it.\n",
		plural.Of(saved.Bins, "bin"), goal, plural.Of(saved.Scenarios, "scenario"), plural.Of(saved.Steps, "step"), near(saved.Dir))
	return err
}

// replayGoal replays the saved scenarios of a goal. They fail if one of their runs does, or if they keep too few bins.
func (r *regressions) replayGoal(ctx context.Context, index string, w io.Writer) error {
	result, err := closure.Check(ctx, ownSource(w), index, r.with)
	if err != nil {
		return err
	}
	var text strings.Builder
	fmt.Fprintf(&text, "goal %s: %d of %s hit, in %s of %s\n", quote.Line(result.Goal), result.Bins-len(result.Lost),
		plural.Of(result.Bins, "saved bin"), plural.Of(result.Runs, "run"), plural.Of(result.Scenarios, "scenario"))
	for _, bin := range result.Lost {
		fmt.Fprintf(&text, "lost: %s\n", quote.Line(bin))
	}
	for _, f := range result.Failures {
		command := selfCommand(slices.Concat([]string{"replay"}, r.withFlags(), []string{pathArg(f.Path)})...)
		if f.Reseeded {
			command = fmt.Sprintf("write \"seed %d\" in the file, and run %s", f.Seed, command)
		}
		fmt.Fprintf(&text, "fails: %s (%s)\n", quote.Line(f.Key), command)
	}
	tooFew := result.Kept() < r.keepBins
	if tooFew {
		fmt.Fprintf(&text, "%s of the bins are kept, less than -keep-bins %v\n", table.Percent(result.Kept()), r.keepBins)
	} else if len(result.Lost) > 0 && r.keepBins == 0 {
		text.WriteString("lost bins fail the test only with -keep-bins PERCENT\n")
	}
	if _, err := io.WriteString(w, text.String()); err != nil || !tooFew && len(result.Failures) == 0 {
		return err
	}
	return errFound
}
