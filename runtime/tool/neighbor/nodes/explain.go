//go:build go1.27

package nodes

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file decides whether a fix explains that one step no longer has the effect that its scenario records. Each rule
// asks for evidence that the code still runs, because turning the code off would remove the effect too. The loss of
// an earlier step is no such evidence.

// unexplained is the reason for a loss that does not look like a fix.
const unexplained = ""

// explain says why the lost effect of step i looks like a fix. Possible is what the step achieves without faults.
func (s *search) explain(t *trial, i int, possible scenario.Effects) string {
	switch {
	case t.missedTrigger(i):
		return s.explainTrigger(t.Steps[i].When)
	case t.Steps[i].Verb == scenario.Do:
		return explainRequest(t, i, possible)
	}
	return s.explainFault(t, i)
}

// explainTrigger accepts a trigger that has not come, provided that its annotation still runs.
func (s *search) explainTrigger(trigger *scenario.Trigger) string {
	isVisited, isEvaluated := s.evaluated[trigger.State.String()]
	if !isEvaluated {
		return unexplained
	}
	// Any edit makes a long scenario miss a trigger, so there it counts only if no run has visited the state.
	if isVisited && !s.Scenario.IsShrunk() {
		return unexplained
	}
	return fmt.Sprintf("the trigger %q no longer comes although its code runs", trigger)
}

// explainRequest accepts a request that has lost effects, provided that some node gives it all of them in runs without
// faults. The node need not be its own, because a fix may let only the leader answer.
func explainRequest(t *trial, i int, possible scenario.Effects) string {
	lostEvenWithoutFaults := t.lostEffects(i) &^ possible
	if possible == 0 || lostEvenWithoutFaults != 0 {
		return unexplained
	}
	return fmt.Sprintf("%q now has its effect only without the faults, or on another node", t.Steps[i].Action)
}

// explainFault accepts a step that no longer finds its message or file, provided that the nodes still use it elsewhere.
func (s *search) explainFault(t *trial, i int) string {
	fault := &t.Steps[i]
	if slices.Contains(t.played.Exited, i) {
		return fmt.Sprintf("%q now comes after its node has exited", fault.Action)
	}
	if slices.ContainsFunc(t.losses, func(loss wire.Idle) bool { return loss.Step == i && loss.Unsent }) {
		return unexplained // the harness has changed, and not the library
	}
	name := nameIn(fault)
	hasName := name != ""
	if hasName && !s.namesInUse[name] {
		return unexplained // no run uses the message or file, so its code may be turned off
	}
	if t.lacksOnlyEarlierWork(i) {
		// That work can be missing only because an earlier request has lost its effect, which is judged by itself.
		if t.losesRequestBefore(i) {
			return fmt.Sprintf("%q follows no work", fault.Action)
		}
		return unexplained
	}
	if hasName {
		return fmt.Sprintf("%q no longer meets %q although the nodes still use it", fault.Action, name)
	}
	actsOnLinks := fault.Other.Kind != scenario.None
	nodesWork := len(s.namesInUse) > 0
	if actsOnLinks && nodesWork {
		return fmt.Sprintf("%q meets no message although the nodes work", fault.Action)
	}
	return unexplained
}

// explainSkipped accepts the action of a step that has not acted because a trigger has not come, provided that its
// request still works, or that the nodes still use its message or file.
func (s *search) explainSkipped(t *trial, i int, possible scenario.Effects) bool {
	step := &t.Steps[i]
	if step.IsRequest() {
		return step.Achieved&^possible == 0
	}
	name := nameIn(step)
	return name == "" || s.namesInUse[name]
}

// isSkipped reports whether step i has not acted because its own trigger or that of its "it" has not come.
func (t *trial) isSkipped(i int) bool {
	return t.usesTrigger(i) && t.missedTrigger(t.lastTriggerUpTo(i))
}

// usesTrigger reports whether step i has a trigger, or acts on the node of one.
func (t *trial) usesTrigger(i int) bool {
	step := &t.Steps[i]
	return step.When != nil || step.Target.Kind == scenario.It || step.Other.Kind == scenario.It
}

// lastTriggerUpTo returns the index of the latest step up to step i that has a trigger, or else 0.
func (t *trial) lastTriggerUpTo(i int) int {
	for i > 0 && t.Steps[i].When == nil {
		i--
	}
	return i
}

// losesRequestBefore reports whether a request before step i has lost its effect, or was not made.
func (t *trial) losesRequestBefore(i int) bool {
	for j, step := range t.Steps[:i] {
		isLost := slices.ContainsFunc(t.losses, func(loss wire.Idle) bool { return loss.Step == j })
		if step.IsRequest() && (isLost || t.isSkipped(j)) {
			return true
		}
	}
	return false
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
