package savedgoal

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// shrinkTime is the most time for shrinking all scenarios of a goal.
const shrinkTime = time.Minute

// shorten returns a short candidate that passes and hits some bins, as c does.
func (s *saver) shorten(ctx context.Context, c *candidate, bins []string, limit time.Duration) (*candidate, error) {
	const shrinkRuns = 1000
	if !s.engine.Budget().Affords(shrinkRuns) {
		return s.bisect(ctx, c, bins)
	}
	budget, stop := context.WithTimeout(ctx, limit)
	defer stop()
	h := s.runner.Harness(s.desc).Touching()
	l := lab.New(budget, h, func(o wire.Outcome) bool { return s.replaces(o, c, bins) })
	best, err := engines.FailureOf(h, repro.InputOf(c.Scenario)).Shrink(budget, l, shrink.Goal{})
	if err != nil && (ctx.Err() != nil || !errors.Is(err, context.DeadlineExceeded)) {
		return nil, err
	}
	passing := best.Scenario.Clone() // the shrinker has written the records of a failure
	passing.Forget()
	passing.ForgetRuns()
	passing.Saw = nil
	shorter, err := s.play(ctx, passing)
	if err != nil || s.replaces(shorter.outcome, c, bins) {
		return shorter, err
	}
	return c, nil // its runs do not repeat
}

// replaces reports whether a run hits some bins, and goes past a known failure only if the candidate does too.
func (s *saver) replaces(o wire.Outcome, c *candidate, bins []string) bool {
	return hasAll(s.bins.hitBy(o), bins) && (!meetsKnown(o) || meetsKnown(c.outcome))
}

func hasAll(hit map[string]bool, bins []string) bool {
	return !slices.ContainsFunc(bins, func(bin string) bool { return !hit[bin] })
}

// bisect looks for about the fewest first steps of a candidate that hit some bins. Removing an earlier step would
// change all that follows it.
func (s *saver) bisect(ctx context.Context, c *candidate, bins []string) (*candidate, error) {
	const precision = 8 // one part in so many
	for tooFew := 0; len(c.Steps)-tooFew > max(1, len(c.Steps)/precision); {
		prefix := c.Clone()
		prefix.Steps = prefix.Steps[:(tooFew+len(c.Steps))/2]
		shorter, err := s.play(ctx, prefix)
		switch {
		case err != nil:
			return nil, err
		case !s.replaces(shorter.outcome, c, bins):
			tooFew = len(prefix.Steps)
		default:
			c = shorter
		}
	}
	return c, nil
}
