package shrinker

import (
	"bytes"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file decides whether a candidate becomes the best scenario of nodes. Shrinking can stop at any time, so each
// best scenario is fit to be the result: its triggers come, it has all its values, and its run lasts no longer than
// that of the original.

func (k *shrinker) tryParts(parts []part) bool { return k.try(withParts(k.Best.Scenario, parts)) }

// tryFirst tries candidates until one has the failure, and reports whether one has.
func (k *shrinker) tryFirst(candidates []*scenario.Scenario) bool {
	return slices.ContainsFunc(candidates, k.try)
}

// try reports whether a candidate has the failure, and then makes its tidy form the best.
func (k *shrinker) try(c *scenario.Scenario) (fails bool) {
	if k.isBest(c) {
		return k.Err == nil
	}
	return k.Accept(c, func(c *scenario.Scenario) *shrink.Witness { return k.tidied(k.test(c)) })
}

// improves reports whether a failing run is fit to replace the best.
func (k *shrinker) improves(run shrink.Witness) bool {
	isNoBetter := len(run.Steps) > len(k.Best.Steps) || k.isBest(run.Scenario)
	isUnfit := awaitsInVain(run) || k.outlasts(run)
	return !isNoBetter && !isUnfit && k.IsAdmitted(run.Scenario) && k.keepsRate(run.Scenario)
}

// tidyOriginal makes the tidy form of the original scenario the best, whatever that does to its rate.
func (k *shrinker) tidyOriginal() {
	k.Lab.Doing = "leaving out what has no effect"
	original := k.Best
	original.Scenario = forgotten(original.Clone())
	original.Data = original.Format()
	if run := k.tidied(&original); k.IsAdmitted(run.Scenario) {
		k.Replace(*run)
	}
	if len(k.Best.Steps) <= mostEdited { // a longer scenario fails only with its own seed
		k.measure(k.Best.Scenario)
	}
}

// test runs a candidate, and returns nil unless it has the failure.
func (k *shrinker) test(c *scenario.Scenario) *shrink.Witness {
	if k.Err != nil {
		return nil
	}
	return k.witnessOf(c, k.Fails(forgotten(c).Format()))
}

// witnessOf returns the witness for a failing run of c, or nil if o is nil.
func (k *shrinker) witnessOf(c *scenario.Scenario, o *wire.Outcome) *shrink.Witness {
	if o == nil {
		return nil
	}
	repro.Complete(c, o.Played)
	run := &shrink.Witness{Scenario: c, Data: c.Format(), Text: o.Text}
	if !k.Flaky {
		run.Played = o.Played
	}
	return run
}

// tidied makes the changes that should leave a run as it is, as far as the failure stays. A trigger that has not come
// becomes a wait, and actions go if they have had no effect or come after the failure. The run may be nil.
func (k *shrinker) tidied(run *shrink.Witness) *shrink.Witness {
	if run == nil {
		return nil
	}
	const rounds = 3 // only the next run shows whether the action of a trigger that has not come has an effect
	for range rounds {
		all := partsOf(run.Scenario, run.Played)
		for i := range all {
			all[i] = all[i].withIt()
		}
		var next *shrink.Witness
		for _, parts := range [][]part{effective(all), all} { // a crash that never happened may have canceled another
			c := withParts(run.Scenario, parts)
			if bytes.Equal(c.Format(), run.Data) {
				return run
			}
			if next = k.test(c); next != nil {
				break
			}
		}
		if next == nil {
			break
		}
		run = next
	}
	return run
}

// effective returns parts without the actions that have had no effect.
func effective(all []part) (parts []part) {
	for _, p := range all {
		// The end of a fault with a duration also ends other faults, which is an effect.
		hasEffect := !p.idle || p.For > 0
		if hasEffect {
			parts = append(parts, p)
		} else if p.hasTrigger() { // later steps depend on the trigger, so only the action is dropped
			parts = append(parts, p.withoutAction())
		}
	}
	return parts
}

// awaitsInVain reports whether the scenario has a trigger that has not come.
func awaitsInVain(run shrink.Witness) bool {
	if run.Played == nil {
		return false
	}
	for i, step := range run.Steps {
		if step.When != nil && run.Played.Came[i] == "" {
			return true
		}
	}
	return false
}

// outlasts reports whether a run has lasted longer than that of the original scenario.
func (k *shrinker) outlasts(run shrink.Witness) bool {
	return run.Played != nil && k.original != nil && run.Played.Lasted > k.original.Lasted
}

func (k *shrinker) isBest(c *scenario.Scenario) bool {
	return bytes.Equal(forgotten(c).Format(), k.Best.Data)
}

// forgotten removes from c the records of earlier runs, which do not hold for an edited scenario, and returns c.
func forgotten(c *scenario.Scenario) *scenario.Scenario {
	c.Forget()
	c.ForgetRuns()
	return c
}
