package explain

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The shrinking of a long scenario of nodes ends after this time, or at so many steps.
const (
	shortenTime = 20 * time.Second
	shortEnough = 4
)

// shorten makes the report one about a shorter run with the same failure and settings, if a scenario of nodes is long.
// In a long run nearly every step matters a little, and nearly all code runs.
func (r *Report) shorten(budget context.Context, in *stored.Input, failing wire.Outcome, l *lab.Lab) error {
	l.Same = (&folder.Failure{Key: failing.Key, Text: failing.Text, Facts: failing.Facts}).Same()
	before := len(r.Scenario.Steps)
	if before <= cause.MostSteps {
		return nil
	}
	limited, stop := context.WithTimeout(budget, shortenTime)
	defer stop()
	defer l.SetBudget(budget)
	goal := shrink.Goal{Ending: failing.Ending, Progress: func(steps int) {
		if steps <= shortEnough {
			stop()
		}
	}}
	for _, setting := range r.Scenario.Set {
		goal.Fixed = append(goal.Fixed, setting.Name+"="+setting.Value)
	}
	input := repro.InputOf(r.Scenario)
	smaller, err := engines.FailureOf(in.Harness, input).Shrink(limited, l, goal)
	isOver := errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled)
	if err != nil && (!isOver || budget.Err() != nil) {
		return err
	}
	if smaller.Scenario == nil || len(smaller.Scenario.Steps) >= before {
		return nil
	}
	o, err := in.Trace(budget, smaller.Input)
	if err == nil && l.Same(o) {
		r.Scenario = smaller.Scenario
		r.ShrunkFrom = before
		r.show(o)
	}
	return err
}

// Shortened returns a sentence if the report is not about the scenario as it is written.
func (r *Report) Shortened() []string {
	if r.ShrunkFrom == 0 {
		return nil
	}
	return []string{fmt.Sprintf("This explains a shorter run with the same failure, which has %s instead of %d (-all keeps the scenario).",
		plural.Of(len(r.Scenario.Steps), "step"), r.ShrunkFrom)}
}
