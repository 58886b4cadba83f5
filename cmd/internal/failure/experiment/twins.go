package experiment

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Inquiry is the state of the experiments on one failure. An engine embeds it, and adds its own experiments.
type Inquiry struct {
	Diagnosis
	Scenario *scenario.Scenario // it fails with its own seed

	Lab   *lab.Lab
	luck  Luck
	Twins []Twins // the twins of the confirmed causes
	Gaps  gaps
}

// A Variant is the failing run with some change.
type Variant struct {
	Scenario *scenario.Scenario
	wire.Experiment
}

func (q *Inquiry) Unchanged() Variant { return Variant{Scenario: q.Scenario} }

// Without returns the run without the actions of some steps.
func (q *Inquiry) Without(steps ...int) Variant {
	return Variant{Scenario: edit.Without(q.Scenario, steps...)}
}

// Edited returns the run with a change of one step.
func (v Variant) Edited(step int, change func(*scenario.Step)) Variant {
	v.Scenario = edit.Steps(v.Scenario, change, step)
	return v
}

// WholeRun stands for a step before the run begins.
const WholeRun = -1

// Luck is how an engine tells a cause from chance.
type Luck interface {
	// Reseed returns a variant with the nth of some other seeds for what is random from a step on. The first, of number 0,
	// is the variant itself.
	Reseed(v Variant, step, n int) Variant

	// Chance returns the rate of a variant with as many seeds as it takes to see whether it is fit to be a twin. The
	// function rate runs it with the first n other seeds.
	Chance(rate func(n int) lab.Rate) lab.Rate

	// Refutes reports whether a cause is wrong if so many runs of its passing twins fail in another way.
	Refutes(otherwise, runs int) bool
}

// WithSeed returns the variant with the nth seed after its own.
func (v Variant) WithSeed(n int) Variant {
	v.Scenario = edit.WithSeed(v.Scenario, v.Scenario.Seed+uint64(n))
	return v
}

// repeated returns a variant with the first n other seeds from a step on.
func (q *Inquiry) repeated(v Variant, step, n int) []lab.Variant {
	return lab.Series(n, func(i int) lab.Variant { return q.luck.Reseed(v, step, i+1).InLab() })
}

// Chance returns how often a variant fails with other seeds from a step on.
func (q *Inquiry) Chance(v Variant, step int) lab.Rate {
	return q.luck.Chance(func(n int) lab.Rate { return q.Lab.Rate(q.repeated(v, step, n)...) })
}

func (v Variant) InLab() lab.Variant {
	return lab.With(v.Scenario, v.Experiment)
}

// Census is like inLab, for a run that records its visits.
func (v Variant) Census() lab.Variant {
	return lab.Variant{Scenario: v.Scenario, Experiment: &v.Experiment, Census: true}
}

// FailsOnce reports whether the one run of a variant has the failure.
func (q *Inquiry) FailsOnce(v Variant) bool { return q.Lab.FailsIn(v.InLab()) }

// EnoughHits is how often a twin has to fail. That is significant against as many runs without a failure.
const EnoughHits = 4

// Twins are variants that differ in one thing.
type Twins struct {
	Step    int
	Failing Variant
	Passing []Variant
}

// missesLaterFault reports whether a run has waited in vain for the trigger of a fault that follows a step.
func (q *Inquiry) missesLaterFault(o wire.Outcome, step int) bool {
	if o.Played == nil || o.Played.Missed == nil || o.Played.Missed.Step <= step {
		return false
	}
	missed := q.Scenario.Steps[o.Played.Missed.Step]
	return edit.Acts(missed) && missed.Verb != scenario.Do
}

// Confirm runs the twins of a cause with other seeds, and records in the cause what has come of that.
func (q *Inquiry) Confirm(c *Cause, failing Variant, passing ...Variant) *Cause {
	q.Lab.Doing = "confirming the cause"
	c.With = q.Chance(failing, c.Step)
	c.Confirmed = c.With.Hits >= EnoughHits
	otherwise := 0
	for _, v := range passing {
		if !c.Confirmed {
			break
		}
		runs := q.repeated(v, c.Step, c.With.Runs)
		r := q.Lab.Rate(runs...)
		c.Without = lab.Rate{Hits: c.Without.Hits + r.Hits, Runs: c.Without.Runs + r.Runs}
		c.Confirmed = r.Hits == 0 && lab.ClearlyBelow(r, c.With) && q.Lab.Err() == nil
		outcomes := q.Lab.Run(runs...)
		if c.Kind == Delay && !slices.ContainsFunc(outcomes, func(o wire.Outcome) bool { return !q.missesLaterFault(o, c.Step) }) {
			c.Confirmed = false // the delay only leads to the state at which another fault strikes
		}
		for _, o := range outcomes {
			if o.Ending != wire.OK {
				otherwise++
			} else if v.Point != 0 && len(o.Played.Acted) <= c.Step { // it has passed because its point never came
				c.Confirmed = false
			}
		}
	}
	if q.luck.Refutes(otherwise, c.Without.Runs) {
		c.Confirmed = false
	}
	if c.Confirmed && otherwise > 0 {
		c.Change += fmt.Sprintf(" (but %d of those fail in another way, so this may be only a part of the bug)", otherwise)
	}
	if c.Confirmed {
		q.Twins = append(q.Twins, Twins{c.Step, failing, passing})
	}
	return c
}
