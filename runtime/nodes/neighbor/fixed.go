//go:build go1.26

package neighbor

import (
	"cmp"
	"fmt"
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
	return s.Seeds > 0 || s.Run != 0 || recordsEffects(s)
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
	if err := s.askSource(t); err != nil {
		return err
	}
	var first string
	for _, loss := range t.losses {
		remark, explainsRest := s.explain(t, loss.Step, possible[loss.Step])
		if remark == "" {
			return nil
		}
		first = cmp.Or(first, remark)
		if explainsRest {
			break
		}
	}
	s.Remark = first + ", and no neighbor fails: that counts as a fix"
	return nil
}

// askSource handles a missed trigger whose annotation no run has reached. If s.IsRemoved finds that a fix explains
// this, the trigger's state counts as evaluated but never visited.
func (s *search) askSource(t *trial) error {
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
		s.evaluated[state] = false
	}
	return err
}

// effectsWithoutFaults returns what each step of a trial can achieve if nothing disturbs the nodes. Another node may
// lead then, so each seed gets a second run that sends the requests to all nodes.
func (s *search) effectsWithoutFaults(t *trial) ([]scenario.Effects, error) {
	var batch []*trial
	for run := range controlRuns {
		control := t.withoutFaults()
		control.Seed += uint64(run / 2)
		if run%2 == 1 {
			control.askAllNodes()
		}
		batch = append(batch, control)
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

// explain says why the lost effect of step i looks like a fix, or returns "". Possible is what the step achieves
// without faults. If a state or a message is gone, the rest of the run differs too, and explainsRest is true.
func (s *search) explain(t *trial, i int, possible scenario.Effects) (remark string, explainsRest bool) {
	lost := &t.Steps[i]
	lacks := lost.Achieved &^ scenario.Effects(t.played.Achieved[i])
	meetsSame := lost.Met == "" || lost.Met == t.played.Met[i]
	hasActed := t.played.Achieved[i] != 0 && meetsSame
	name := nameIn(lost)
	actsOnLinks := lost.Other.Kind != scenario.None
	switch {
	case t.missed(i):
		isVisited, isEvaluated := s.evaluated[lost.When.State.String()]
		// Any edit makes a long scenario miss a trigger, so there it counts only if no run has visited the state.
		isSignificant := !isVisited || s.Scenario.IsShrunk()
		if isEvaluated && isSignificant {
			return fmt.Sprintf("the trigger %q no longer comes although its code runs", lost.When), true
		}
	case lost.Verb == scenario.Do:
		worksWithoutFaults := possible != 0 && lacks&^possible == 0
		if worksWithoutFaults {
			return fmt.Sprintf("%q now has its effect only without the faults", lost.Action), false
		}
	case name != "" && !s.namesInUse[name]:
		return "", false // no run uses the message or file, so its code may be turned off
	case lacks == scenario.FollowedWork && hasActed:
		if t.losses[0].Step < i { // an earlier loss explains why nothing was decided or answered before the step
			return fmt.Sprintf("%q follows no work", lost.Action), false
		}
	case name != "":
		return fmt.Sprintf("%q no longer meets %q although the nodes still use it", lost.Action, name), true
	case actsOnLinks && len(s.namesInUse) > 0:
		return fmt.Sprintf("%q meets no message although the nodes work", lost.Action), true
	}
	return "", false
}
