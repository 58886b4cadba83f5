//go:build go1.27

package nodes

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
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

// conclude is called when no neighbor has failed. It sets s.remark, which lets the scenario pass, if the best trial has
// lost no effect or if a fix explains its losses.
func (s *search) conclude() error {
	t := s.best
	if s.isTaken() { // the scenario passes as written
		return nil
	}
	provesNothing := t.speculative || s.distance(t) == useless
	// A step that a person has written may never have worked. But a rejected request has at least reached its node.
	isUnproven := func(loss wire.Idle) bool { return !slices.Contains(s.written.played.Failed, loss.Step) }
	onlyRejects := len(s.wasted) > 0 && !slices.ContainsFunc(s.written.losses, isUnproven)
	if provesNothing || !recordsFailure(s.Scenario) && !onlyRejects {
		return nil
	}
	t, err := s.withSuccessors(t)
	if err != nil || s.isOver() {
		return err
	}
	s.best = t
	s.outcome.Played = t.played
	if len(t.losses) == 0 {
		s.remark = "some steps now have their effect only " + t.how() + ", and that run passes (the bug may have moved, so run ijongo fuzz again)"
		return nil
	}
	possible, err := s.effectsWithoutFaults(t)
	if err != nil {
		return err
	}
	if err := s.noteRemovedStates(t); err != nil {
		return err
	}
	s.explainLosses(t, possible)
	return nil
}

// explainLosses sets s.remark if each lost effect of a trial looks like a fix. Possible has what each step achieves
// without faults.
func (s *search) explainLosses(t *trial, possible []scenario.Effects) {
	var firstReason string
	for _, loss := range t.losses {
		reason := s.explain(t, loss.Step, possible[loss.Step])
		if reason == unexplained {
			if firstReason != "" { // the report would name only the first loss
				s.noteUnexplained(t, loss)
			}
			return
		}
		firstReason = cmp.Or(firstReason, reason)
	}
	for i, step := range t.Steps {
		if t.isSkipped(i) && !s.explainSkipped(t, i, possible[i]) {
			why := fmt.Sprintf("%q has lost its effect, also apart from the trigger that no longer comes (adapt the step, or search again)", step.Action)
			s.noteUnexplained(t, wire.Idle{Step: i, Lost: true, Why: why})
			return
		}
	}
	s.remark = firstReason + ", and no neighbor fails: that counts as a fix"
}

// noteUnexplained keeps the loss of a trial's step for the report. The trial may have more steps than the scenario.
func (s *search) noteUnexplained(t *trial, loss wire.Idle) {
	at := t.Steps[loss.Step].Pos
	loss.Step = slices.IndexFunc(s.Scenario.Steps, func(step scenario.Step) bool { return step.Pos == at })
	s.unexplained = &loss
}

// noteRemovedStates handles the missed triggers whose annotations no run has reached. If s.IsRemoved finds that a fix
// explains this, the state is treated like a state whose annotation has run without ever having the awaited value.
func (s *search) noteRemovedStates(t *trial) error {
	if s.IsRemoved == nil || !s.Scenario.IsShrunk() {
		return nil
	}
	for _, loss := range t.losses {
		if !t.missedTrigger(loss.Step) {
			continue
		}
		state := t.Steps[loss.Step].When.State.String()
		if _, isEvaluated := s.evaluated[state]; isEvaluated {
			continue
		}
		isRemoved, err := s.IsRemoved(t.Scenario, loss.Step)
		if !isRemoved || err != nil {
			return err
		}
		s.evaluated[state] = false // evaluated, but not visited
	}
	return nil
}

// effectsWithoutFaults returns what each request of a trial can achieve if nothing disturbs the nodes, by the index of
// its step. Another node may lead then, so each seed gets a second run that sends the requests to all nodes.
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
	requests := edit.Where(t.Scenario, scenario.Step.IsRequest)
	possible := make([]scenario.Effects, len(t.Steps))
	err := s.play(batch, func(control *trial, o wire.Outcome) bool {
		for nth, i := range edit.Where(control.Scenario, scenario.Step.IsRequest) {
			if o.Played != nil && i < len(o.Played.Achieved) {
				possible[requests[nth]] |= scenario.Effects(o.Played.Achieved[i])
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
			c.Steps[i].Action = edit.Wait
		}
	}
	return c
}

// askAllNodes sends each request of the trial to all nodes, even if its trigger does not come.
func (t *trial) askAllNodes() {
	for _, i := range slices.Backward(edit.Where(t.Scenario, scenario.Step.IsRequest)) {
		t.Steps[i].Target = scenario.Target{Kind: scenario.All}
		if t.Steps[i].When != nil {
			t.insertAction(i, scenario.Action{Verb: scenario.Wait})
		}
	}
}
