package refine

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// studies reports whether the cause of a failure is looked for.
func (r *Refiner) studies(f *folder.Failure) bool {
	return f.Scenario != "" && !r.Unminimized && r.HasCause(f)
}

// study finds what a failure needs. The search for that ends with bounded, and what is known by then is compared
// with other runs until limited ends. It returns nil if that does first.
func (r *Refiner) study(bounded, limited context.Context, f refinement) (*cause.Cause, error) {
	s := f.Parsed
	if s == nil {
		return nil, nil
	}
	defer stateCause(f.Failure, r.Description)
	effort := cause.Thoroughly
	if !r.Apart { // no verdict depends on it, and the report waits
		effort = cause.Briefly
	}
	f.lab.SetBudget(bounded)
	c, err := engines.For(s).Of(f.lab, s.Clone(), f.Key, effort)
	if err == nil || errors.Is(err, context.Canceled) {
		f.Cause, err = describe(c), limited.Err()
	}
	if err == nil && r.Apart {
		f.lab.SetBudget(limited)
		err = c.Detail(f.lab)
	}
	if errors.Is(err, context.Canceled) {
		return nil, nil
	}
	f.Cause = describe(c)
	return c, err
}

// studyAgain is study for a failure whose [Config.Shrink] is over, and that has to be told from others. No report
// waits for it, so it gets that time once more.
func (r *Refiner) studyAgain(limited context.Context, f refinement) (*cause.Cause, error) {
	bounded, stop := r.budget.limit(limited, whole)
	defer stop()
	return r.study(bounded, limited, f)
}

// studyPostponed finds the causes of the reported failures that have none yet, if they may explain a run with a key.
func (r *Refiner) studyPostponed(limited context.Context, key string) error {
	for {
		i := slices.IndexFunc(r.unstudied, func(w refinement) bool { return cause.CheckOf(w.Key) == cause.CheckOf(key) })
		if i < 0 {
			return nil
		}
		w := r.unstudied[i]
		r.unstudied = slices.Delete(r.unstudied, i, i+1)
		c, err := r.studyAgain(limited, w)
		if c != nil && err == nil {
			r.bugs = append(r.bugs, &bug{failure: w.Failure, own: c})
			err = r.update(w.Failure)
		}
		if err != nil {
			return err
		}
	}
}

// stateCause writes the cause of a failure into its scenario. It is what -known accepts later.
func stateCause(f *folder.Failure, d *wire.Description) {
	if f.Cause != nil {
		f.EditScenario(d, func(s *scenario.Scenario) { engines.For(s).State(s, f.Cause.Text) })
	}
}

// describe returns a cause for its failure, or nil if it is not known.
func describe(c *cause.Cause) *folder.Cause {
	if c == nil || !c.Known() {
		return nil
	}
	d := &folder.Cause{Text: c.String() + c.Places()}
	for _, m := range c.Moves {
		d.Moves = append(d.Moves, m.String())
	}
	for i := range c.Settings {
		d.Settings = append(d.Settings, c.Settings[i:i+1].String())
	}
	for _, t := range c.MainTraits() {
		d.Traits = append(d.Traits, traitText(t.Sighting))
	}
	return d
}

func traitText(t trait.Sighting) string {
	if t.Pos == "" {
		return t.Text
	}
	return fmt.Sprintf("%s: %s", t.Pos, t.Text)
}

// diagnose makes the experiments on the scenario of a failure.
func (r *Refiner) diagnose(ctx context.Context, f refinement) (err error) {
	s := f.Parsed
	if s == nil || !r.Engine.Style().Shows(engine.Cause) {
		return nil
	}
	f.lab.SetBudget(ctx)
	f.Diagnosis, err = engines.For(s).Diagnose(f.lab, s.Clone(), experiment.CausesOnly)
	return err
}
