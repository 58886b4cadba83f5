package campaign

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// traceKnown finds out which known failures need the stages of a suspicion. It shrinks an example of each, as the
// refiner does for the failures that are reported.
func (s *search) traceKnown(ctx context.Context) error {
	if s.Unminimized {
		return nil
	}
	of := s.forAnswers(nil)
	limited, stop := s.triage.Runner.Limit(ctx, s.timeForKnown())
	defer stop()
	for _, example := range of.DoubtfulKnown() {
		target := s.Target // without the failure's own pattern, which would let the run go past it
		target.Env = append(slices.Clip(target.Env), wire.EnvKnown+"="+patternWithout(example.Key, of.Known))
		t := knownTrace{s, example, process.NewRunner(target, 2*s.Timeout), process.NewRunner(target, 2*s.Timeout)}
		err := t.run(limited)
		t.shrinker.Fresh()
		t.counter.Fresh()
		if limited.Err() != nil {
			return nil // the counts decide
		}
		if err != nil && !errors.Is(err, process.ErrIdle) {
			return err
		}
	}
	return nil
}

// timeForKnown returns the work that all examples may take. It is 0 if there is no limit.
func (s *search) timeForKnown() time.Duration {
	const least, shareOfSearch = 5 * time.Second, 10
	if s.Time == 0 {
		return s.Shrink
	}
	share := max(least, s.Time/shareOfSearch)
	return min(cmp.Or(s.Shrink, share), share)
}

// A knownTrace shrinks one example.
type knownTrace struct {
	*search
	example           answer.KnownExample
	shrinker, counter *process.Runner // the second one runs while the first is in use
}

// run notes whether the shrunk example passes all stages. It notes nothing if the example does not fail again.
func (t *knownTrace) run(ctx context.Context) error {
	input := t.inputOf(t.example.Run)
	o, err := t.shrinker.Run(ctx, input.Data, false)
	if err != nil || !o.FailsWith(t.example.Key) || repro.Fatal(o.Ending) {
		return err
	}
	f := t.triage.NewFailure(o, input)
	var unchecked error
	keepsStages := func(c *scenario.Scenario) bool {
		has, err := t.hasStages(ctx, c.Format())
		unchecked = cmp.Or(unchecked, err)
		return has
	}
	// The run may have two bugs with this key. The first round keeps the stages, and so ends at the bug that needs them.
	input, l := f.ParsedInput(), lab.New(ctx, t.shrinker, f.Same())
	for _, admits := range []func(*scenario.Scenario) bool{keepsStages, nil} {
		smaller, err := t.shrinker.Failure(input, t.desc).Shrink(ctx, l, shrink.Goal{Ending: f.Ending, Fixed: f.Set, Admits: admits})
		if err := cmp.Or(err, unchecked); err != nil {
			return err
		}
		input = smaller.Input
	}
	has, err := t.hasStages(ctx, input.Data)
	if err == nil {
		t.goals.needs[t.example.KnownRuns] = has
	}
	return err
}

// hasStages reports whether the run of an input passes all stages.
func (t *knownTrace) hasStages(ctx context.Context, input []byte) (bool, error) {
	o, err := t.counter.Touch(ctx, input)
	if err != nil {
		return false, err
	}
	return t.example.HasAllStages(t.goals.countsOf(&o, funnel.Ending{})), nil
}
