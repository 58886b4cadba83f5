//go:build go1.26

package neighbor

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file decides whether a scenario passes although its steps have lost effects that no neighbor could restore.
//
// A fix often takes away the effect of a step: a stale read is now rejected, or a bad state is no longer reached. But
// an edit that merely turns off the code with the bug looks the same, and then the scenario tests nothing. So a lost
// effect counts as a fix only with evidence that the code still runs, in a neighbor or in a run without faults.

// controlRuns is how many runs without faults conclude may make.
const controlRuns = 4

// recordsFailure reports whether a scenario was saved from a failing run. If not, its steps may never have had an
// effect.
func recordsFailure(s *scenario.Scenario) bool {
	wasTriedWithSeeds := s.Seeds > 0
	hasHashOfRun := s.Run != 0
	return wasTriedWithSeeds || hasHashOfRun || recordsEffects(s)
}

func recordsEffects(s *scenario.Scenario) bool {
	return slices.ContainsFunc(s.Steps, scenario.Step.HasRecord)
}

// conclude is called when no neighbor has failed. It sets s.Remark, which lets the scenario pass, if the best trial has
// lost no effect or if a fix explains its losses.
func (s *search) conclude() error {
	t := s.best
	if s.Taken { // the scenario passes as written
		return nil
	}
	provesNothing := t.speculative || s.distance(t) == useless
	if provesNothing || !recordsFailure(s.Scenario) {
		return nil
	}
	s.Outcome.Played = t.played
	if len(t.losses) == 0 {
		s.Remark = "the steps no longer act as written, but they do " + t.how()
		return nil
	}
	possible, err := s.effectsWithoutFaults(t)
	if err != nil {
		return err
	}
	if err := s.noteRemovedState(t); err != nil {
		return err
	}
	s.Remark = s.explainLosses(t, possible)
	return nil
}

// explainLosses returns the remark for a trial all of whose lost effects look like a fix, or else "". Possible has what
// each step achieves without faults.
func (s *search) explainLosses(t *trial, possible []scenario.Effects) string {
	var firstReason string
	for _, loss := range t.losses {
		e := s.explain(t, loss.Step, possible[loss.Step])
		if e == unexplained {
			return ""
		}
		firstReason = cmp.Or(firstReason, e.reason)
		if e.coversLaterSteps {
			break
		}
	}
	return firstReason + ", and no neighbor fails: that counts as a fix"
}

// noteRemovedState handles a missed trigger whose annotation no run has reached. If s.IsRemoved finds that a fix
// explains this, the state is treated like a state whose annotation has run without ever having the awaited value.
func (s *search) noteRemovedState(t *trial) error {
	if t.played.Missed == nil || s.IsRemoved == nil || !s.Scenario.IsShrunk() {
		return nil
	}
	i := t.played.Missed.Step
	state := t.Steps[i].When.State.String()
	if _, isEvaluated := s.evaluated[state]; isEvaluated {
		return nil
	}
	isRemoved, err := s.IsRemoved(t.Scenario, i)
	if isRemoved {
		s.evaluated[state] = false // evaluated, but not visited
	}
	return err
}

// effectsWithoutFaults returns what each step of a trial can achieve if nothing disturbs the nodes. Another node may
// lead then, so each seed gets a second run that sends the requests to all nodes.
func (s *search) effectsWithoutFaults(t *trial) ([]scenario.Effects, error) {
	var batch []*trial
	for seedOffset := range uint64(controlRuns / 2) {
		sameNodes := t.withoutFaults()
		sameNodes.Seed += seedOffset
		allNodes := t.withoutFaults()
		allNodes.Seed += seedOffset
		allNodes.askAllNodes()
		batch = append(batch, sameNodes, allNodes)
	}
	possible := make([]scenario.Effects, len(t.Steps))
	err := s.play(batch, func(_ *trial, o wire.Outcome) bool {
		if o.Played != nil {
			for i, achieved := range o.Played.Achieved {
				possible[i] |= scenario.Effects(achieved)
			}
		}
		return true
	})
	return possible, err
}

// withoutFaults returns a copy of the trial with waits in place of its faults.
func (t *trial) withoutFaults() *trial {
	c := &trial{Scenario: t.Clone()}
	for i, s := range c.Steps {
		isKept := s.Verb == scenario.Do || s.Verb == scenario.Deliver || s.Verb == scenario.Advance
		if !isKept {
			c.Steps[i].Action = scenario.Action{Verb: scenario.Wait, For: scenario.Open}
		}
	}
	return c
}

// askAllNodes sends each request of the trial to all nodes.
func (t *trial) askAllNodes() {
	for i, s := range t.Steps {
		if s.Verb == scenario.Do {
			t.Steps[i].Target = scenario.Target{Kind: scenario.All}
		}
	}
}
