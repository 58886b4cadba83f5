package experiment

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An inquiry is the state of one call of Diagnose.
type inquiry struct {
	Diagnosis
	Scenario *scenario.Scenario // it fails with its own seed

	lab   *lab.Lab
	base  trail   // the points of the failing run
	twins []twins // the twins of the confirmed causes
	gaps  gaps
}

// A variant is the failing run with some change.
type variant struct {
	scenario *scenario.Scenario
	wire.Experiment
}

func (q *inquiry) unchanged() variant { return variant{scenario: q.Scenario} }

// without returns the run without the actions of some steps.
func (q *inquiry) without(steps ...int) variant {
	return variant{scenario: edit.Without(q.Scenario, steps...)}
}

// edited returns the run with a change of one step.
func (v variant) edited(step int, change func(*scenario.Step)) variant {
	v.scenario = edit.Steps(v.scenario, change, step)
	return v
}

// wholeRun stands for a step before the run begins.
const wholeRun = -1

// salted returns the variant with the nth of some other seeds for all that is random from a step on. The
// first, of number 0, is the variant itself.
func (v variant) salted(step, n int) variant {
	if step == wholeRun || !engine.OfScenario(v.scenario).Salts {
		v.scenario = edit.WithSeed(v.scenario, v.scenario.Seed+uint64(n))
		return v
	}
	v.Step, v.Salt = step, uint64(n)*0x9e3779b97f4a7c15
	return v
}

func (v variant) inLab() lab.Variant {
	return lab.With(v.scenario, v.Experiment)
}

// census is like inLab, for a run that records its visits.
func (v variant) census() lab.Variant {
	return lab.Variant{Scenario: v.scenario, Experiment: &v.Experiment, Census: true}
}

// failsOnce reports whether the one run of a variant has the failure.
func (q *inquiry) failsOnce(v variant) bool { return q.lab.FailsIn(v.inLab()) }

// The runs of a twin. Four failures are significant against as many runs without any, up to mostSalts.
const (
	enoughHits = 4
	mostSalts  = 12
)

// repeated returns a variant with the first n other seeds from a step on.
func (v variant) repeated(step, n int) []lab.Variant {
	return lab.Series(n, func(i int) lab.Variant { return v.salted(step, i+1).inLab() })
}

// chance runs a variant with other seeds from a step on until it has failed often enough to be a twin, or
// until it is unlikely to.
func (q *inquiry) chance(v variant, step int) lab.Rate {
	if !engine.OfScenario(v.scenario).Salts { // another seed may elect another node, so more are tried
		const seeds, mostSeeds = 16, 48
		if r := q.lab.Rate(v.repeated(step, seeds)...); r.Hits == 0 || r.Hits >= 2*enoughHits {
			return r
		}
		return q.lab.Rate(v.repeated(step, mostSeeds)...)
	}
	for n := enoughHits; ; n += 2 {
		if r := q.lab.Rate(v.repeated(step, n)...); r.Hits >= enoughHits || n == mostSalts || n > enoughHits && r.Hits*mostSalts < n*enoughHits/2 {
			return r
		}
	}
}

// A probe tests variants of one step. It runs each with so many seeds that luck seldom hides the failure.
type probe struct {
	*inquiry
	step, tries int
}

// probeOf measures how much the failure depends on luck from a step on. It reports whether that
// is little enough for a cause to be confirmed.
func (q *inquiry) probeOf(step int) (p probe, steady bool) {
	const miss, mostTries = 0.1, 4
	chance := q.chance(q.unchanged(), step)
	if chance.Hits < enoughHits {
		return probe{q, step, 1}, false
	}
	return probe{q, step, min(rules.Enough(float64(chance.Hits)/float64(chance.Runs), miss), mostTries)}, true
}

func (p probe) fails(v variant) bool {
	for n := range p.tries {
		if p.failsOnce(v.salted(p.step, n)) {
			return true
		}
	}
	return false
}

// isHarmless reports whether a variant has no failure at all. A variant that lacks this failure may have another.
func (p probe) isHarmless(v variant) bool {
	return !p.fails(v) && p.lab.One(v.salted(p.step, 0).inLab()).Ending == wire.OK
}

// twins are variants that differ in one thing.
type twins struct {
	step    int
	failing variant
	passing []variant
}

// missesLaterFault reports whether a run has waited in vain for the trigger of a fault that follows a step.
func (q *inquiry) missesLaterFault(o wire.Outcome, step int) bool {
	if o.Played == nil || o.Played.Missed == nil || o.Played.Missed.Step <= step {
		return false
	}
	missed := q.Scenario.Steps[o.Played.Missed.Step]
	return edit.Acts(missed) && missed.Verb != scenario.Do
}

// confirm runs the twins of a cause with other seeds, and records in the cause what has come of that.
func (q *inquiry) confirm(c *Cause, failing variant, passing ...variant) *Cause {
	q.lab.Doing = "confirming the cause"
	c.With = q.chance(failing, c.Step)
	c.Confirmed = c.With.Hits >= enoughHits
	otherwise := 0
	for _, v := range passing {
		if !c.Confirmed {
			break
		}
		runs := v.repeated(c.Step, c.With.Runs)
		r := q.lab.Rate(runs...)
		c.Without = lab.Rate{Hits: c.Without.Hits + r.Hits, Runs: c.Without.Runs + r.Runs}
		c.Confirmed = r.Hits == 0 && lab.ClearlyBelow(r, c.With) && q.lab.Err() == nil
		outcomes := q.lab.Run(runs...)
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
	if !engine.OfScenario(q.Scenario).Salts && 2*otherwise > c.Without.Runs { // most likely the same bug shows in other words
		c.Confirmed = false
	}
	if c.Confirmed && otherwise > 0 {
		c.Change += fmt.Sprintf(" (but %d of those fail in another way, so this may be only a part of the bug)", otherwise)
	}
	if c.Confirmed {
		q.twins = append(q.twins, twins{c.Step, failing, passing})
	}
	return c
}
