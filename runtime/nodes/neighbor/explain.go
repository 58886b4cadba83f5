//go:build go1.26

package neighbor

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file decides whether a fix explains that one step no longer has the effect that its scenario records. Each rule
// asks for evidence that the code still runs, because turning the code off would remove the effect too.

// An explanation says why the lost effect of a step looks like a fix.
type explanation struct {
	reason string

	// coversLaterSteps is set if a state or a message is gone. The rest of the run then differs too, so the losses of
	// later steps need no explanation of their own.
	coversLaterSteps bool
}

// unexplained is the result for a loss that does not look like a fix.
var unexplained explanation

// explain explains the lost effect of step i. Possible is what the step achieves without faults.
func (s *search) explain(t *trial, i int, possible scenario.Effects) explanation {
	switch {
	case t.missedTrigger(i):
		return s.explainTrigger(t.Steps[i].When)
	case t.Steps[i].Verb == scenario.Do:
		return explainRequest(t, i, possible)
	}
	return s.explainFault(t, i)
}

// explainTrigger accepts a trigger that has not come, provided that its annotation still runs.
func (s *search) explainTrigger(trigger *scenario.Trigger) explanation {
	isVisited, isEvaluated := s.evaluated[trigger.State.String()]
	if !isEvaluated {
		return unexplained
	}
	// Any edit makes a long scenario miss a trigger, so there it counts only if no run has visited the state.
	if isVisited && !s.Scenario.IsShrunk() {
		return unexplained
	}
	reason := fmt.Sprintf("the trigger %q no longer comes although its code runs", trigger)
	return explanation{reason: reason, coversLaterSteps: true}
}

// explainRequest accepts a request that has lost effects, provided that some node gives it all of them in runs without
// faults. The node need not be its own, because a fix may let only the leader answer.
func explainRequest(t *trial, i int, possible scenario.Effects) explanation {
	lostEvenWithoutFaults := t.lostEffects(i) &^ possible
	if possible == 0 || lostEvenWithoutFaults != 0 {
		return unexplained
	}
	return explanation{reason: fmt.Sprintf("%q now has its effect only without the faults, or on another node", t.Steps[i].Action)}
}

// explainFault accepts a step that no longer finds its message or file, provided that the nodes still use it elsewhere.
func (s *search) explainFault(t *trial, i int) explanation {
	fault := &t.Steps[i]
	if slices.Contains(t.played.Exited, i) {
		return explanation{reason: fmt.Sprintf("%q now comes after its node has exited", fault.Action)}
	}
	name := nameIn(fault)
	hasName := name != ""
	if hasName && !s.namesInUse[name] {
		return unexplained // no run uses the message or file, so its code may be turned off
	}
	if t.lacksOnlyEarlierWork(i) {
		// Only the loss of an earlier step, such as a request, can explain why that work is missing.
		if t.losses[0].Step < i {
			return explanation{reason: fmt.Sprintf("%q follows no work", fault.Action)}
		}
		return unexplained
	}
	if hasName {
		reason := fmt.Sprintf("%q no longer meets %q although the nodes still use it", fault.Action, name)
		return explanation{reason: reason, coversLaterSteps: true}
	}
	actsOnLinks := fault.Other.Kind != scenario.None
	nodesWork := len(s.namesInUse) > 0
	if actsOnLinks && nodesWork {
		reason := fmt.Sprintf("%q meets no message although the nodes work", fault.Action)
		return explanation{reason: reason, coversLaterSteps: true}
	}
	return unexplained
}

// lostEffects returns the effects that the scenario records for step i, but that the step has not had in the run.
func (t *trial) lostEffects(i int) scenario.Effects {
	return t.Steps[i].Achieved &^ scenario.Effects(t.played.Achieved[i])
}

// lacksOnlyEarlierWork reports whether step i has acted as recorded, except that the nodes have decided or answered
// nothing before it.
func (t *trial) lacksOnlyEarlierWork(i int) bool {
	recordedName := t.Steps[i].Met
	meetsSame := recordedName == "" || recordedName == t.played.Met[i]
	hasActed := t.played.Achieved[i] != 0
	return hasActed && meetsSame && t.lostEffects(i) == scenario.FollowedWork
}
