package shrink

import (
	"bytes"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file decides whether a candidate becomes the best scenario of nodes. Shrinking can stop at any time, so each
// best scenario is fit to be the result: its triggers come, it has all its values, and its run lasts no longer than
// that of the original.

// A failingRun is a scenario of nodes that has had the failure.
type failingRun struct {
	*scenario.Scenario
	played *wire.Played // nil if the run has ended its process, or the failure is flaky
	text   string       // the message
}

func (k *nodeShrinker) tryParts(parts []part) bool { return k.try(withParts(k.best.Scenario, parts)) }

// tryFirst tries candidates until one has the failure, and reports whether one has.
func (k *nodeShrinker) tryFirst(candidates []*scenario.Scenario) bool {
	return slices.ContainsFunc(candidates, k.try)
}

// try reports whether a candidate has the failure, and then makes its tidy form the best.
func (k *nodeShrinker) try(c *scenario.Scenario) (fails bool) {
	if k.isBest(c) {
		return k.err == nil
	}
	run := k.play(c)
	return run != nil && k.consider(run)
}

// consider makes the tidy form of a failing run the best if it is fit for that, and reports whether it is.
func (k *nodeShrinker) consider(run *failingRun) bool {
	run = k.tidied(run)
	isNoBetter := len(run.Steps) > len(k.best.Scenario.Steps) || k.isBest(run.Scenario)
	isUnfit := run.awaitsInVain() || k.outlasts(run)
	if isNoBetter || isUnfit || !k.admits(run.Scenario) || !k.keepsRate(run.Scenario) {
		return false
	}
	k.adopt(run)
	return true
}

// tidyOriginal makes the tidy form of the original scenario the best, whatever that does to its rate. O is the run
// of the original.
func (k *nodeShrinker) tidyOriginal(o wire.Outcome) {
	k.lab.Doing = "leaving out what has no effect"
	run := k.tidied(&failingRun{forgotten(k.best.Scenario.Clone()), o.Played, o.Text})
	if k.admits(run.Scenario) {
		k.adopt(run)
	}
	if len(k.best.Scenario.Steps) <= mostEdited { // a longer scenario fails only with its own seed
		k.measure(k.best.Scenario)
	}
}

// play runs a candidate, and returns nil unless it has the failure.
func (k *nodeShrinker) play(c *scenario.Scenario) *failingRun {
	if k.err != nil {
		return nil
	}
	var fails bool
	fails, k.err = k.accepts(forgotten(c).Format())
	if !fails || k.err != nil {
		return nil
	}
	return k.latestRun(c)
}

// latestRun returns the run that has just failed, whose scenario is c.
func (k *nodeShrinker) latestRun(c *scenario.Scenario) *failingRun {
	run := &failingRun{Scenario: c, text: k.failed.Text}
	if !k.Flaky {
		run.played = k.failed.Played
	}
	repro.Complete(c, k.failed.Played)
	return run
}

// adopt makes the scenario of a run the best.
func (k *nodeShrinker) adopt(run *failingRun) {
	k.played = run.played
	k.credit(len(k.best.Scenario.Steps) - len(run.Steps))
	k.publish(Result{Input: repro.InputOf(run.Scenario), Text: run.text})
}

// tidied makes the changes that should leave a run as it is, as far as the failure stays. A trigger that has not come
// becomes a wait, and actions go if they have had no effect or come after the failure.
func (k *nodeShrinker) tidied(run *failingRun) *failingRun {
	const rounds = 3 // only the next run shows whether the action of a trigger that has not come has an effect
	for range rounds {
		all := partsOf(run.Scenario, run.played)
		for i := range all {
			all[i] = all[i].withIt()
		}
		var next *failingRun
		for _, parts := range [][]part{effective(all), all} { // a crash that never happened may have canceled another
			c := withParts(run.Scenario, parts)
			if bytes.Equal(c.Format(), run.Format()) {
				return run
			}
			if next = k.play(c); next != nil {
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
func (run *failingRun) awaitsInVain() bool {
	if run.played == nil {
		return false
	}
	for i, step := range run.Steps {
		if step.When != nil && run.played.Came[i] == "" {
			return true
		}
	}
	return false
}

// outlasts reports whether a run has lasted longer than that of the original scenario.
func (k *nodeShrinker) outlasts(run *failingRun) bool {
	return run.played != nil && k.original != nil && run.played.Lasted > k.original.Lasted
}

func (k *nodeShrinker) admits(c *scenario.Scenario) bool { return k.Admits == nil || k.Admits(c) }

func (k *nodeShrinker) isBest(c *scenario.Scenario) bool {
	return bytes.Equal(forgotten(c).Format(), k.best.Data)
}

// forgotten removes from c the records of earlier runs, which do not hold for an edited scenario, and returns c.
func forgotten(c *scenario.Scenario) *scenario.Scenario {
	c.Forget()
	c.Run = 0
	c.Fails = 0
	c.Seeds = 0
	return c
}
