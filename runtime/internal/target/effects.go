//go:build go1.26

package target

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/refusal"
	"github.com/ijongo/ijongo/runtime/internal/states"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/internal/world"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file compares what the steps of a run have achieved with what their scenario records.

const lostAdvice = "if the code has changed, adapt the step or search again; if a fix has removed what it needs, delete the step or the scenario"

// reportLedger adds to p what the nodes have done in the whole run. For each state that a trigger awaits, p.Evaluated
// gets an entry if the state's annotation has run. The entry is true if the annotation has had the awaited value.
func (t *Target) reportLedger(p *wire.Played) {
	ledger := &t.world.Ledger
	p.Ready = ledger.FirstSend()
	p.Saw = slices.Sorted(slices.Values(ledger.Names))
	p.Achieved = make([]uint, len(t.latest.plan.Steps))
	p.Met = map[int]string{}
	p.Evaluated = map[string]bool{}
	for _, awaited := range t.latest.scenario.States() {
		name := awaited.String()
		hasCome := func(s *states.State) bool { return ledger.Visited(s) && s.Has(awaited.Value) }
		for _, topic := range t.world.States.Named(awaited.Name) {
			hasRun := topic.Evaluated() || slices.ContainsFunc(topic.States, ledger.Visited)
			if hasRun {
				p.Evaluated[name] = p.Evaluated[name] || slices.ContainsFunc(topic.States, hasCome)
			}
		}
	}
}

// reportAction adds to p what the action of a step has achieved. It lists the step in p.Idle if the step is idle, which
// means that it has done nothing, or if it has achieved less than the scenario records.
func (t *Target) reportAction(p *wire.Played, part step.Part, isIdle bool) {
	s := &t.latest.plan.Steps[part.Step]
	ledger := &t.world.Ledger
	var a world.Achievement
	if !isIdle && len(ledger.Steps) > 0 { // a run of bytes has no ledger
		a = ledger.Steps[part.Event]
		a.Effects = (a.Effects | effectOfActing(s.Verb)) & s.Recordable()
		p.Achieved[part.Step] = uint(a.Effects)
		if met := metBy(s, a.Met); met != "" {
			p.Met[part.Step] = met
		}
	}
	var idle wire.Idle
	if isIdle {
		idle = t.idle(part.Step, s.Action)
		onceHadEffect := s.HasRecord() || t.latest.scenario.IsShrunk()
		idle.Lost = onceHadEffect && !idle.Repair
	} else {
		lack := t.lackOf(s, a)
		if lack == "" {
			return
		}
		idle = wire.Idle{Step: part.Step, Lost: true, Why: fmt.Sprintf("%q has lost its effect: %s", s.Action, lack)}
	}
	if idle.Lost {
		idle.Why += " (" + lostAdvice + ")"
		isFirstLoss := !slices.ContainsFunc(p.Idle, func(i wire.Idle) bool { return i.Lost })
		if isFirstLoss {
			p.Misses = ledger.Misses(part.Event, cmp.Or(s.Met, s.Every))
		}
	}
	p.Idle = append(p.Idle, idle)
}

// effectOfActing returns what a step achieves whenever it is not idle.
func effectOfActing(v scenario.Verb) scenario.Effects {
	switch {
	case v.TakesMessages():
		return scenario.WasFelt
	case v == scenario.Kill, v == scenario.PowerCut, v == scenario.Pause:
		return scenario.WasReady
	}
	return 0
}

// metBy chooses the name for a step's clause "met", as in "lose a to b, met MsgApp", among the names that the step has
// acted on. A replay first delivers the messages ahead of that kind. So metBy returns "" if the step has taken
// different kinds from the heads of its links, where a new clause could change the run.
func metBy(s *scenario.Step, met []string) string {
	switch {
	case !s.CanMeet() || len(met) == 0:
		return ""
	case slices.Contains(met, s.Met):
		return s.Met
	case len(met) == 1 || s.Everything:
		return met[len(met)-1]
	}
	return ""
}

// lackOf says what a step has not achieved although it has acted, or returns "".
func (t *Target) lackOf(s *scenario.Step, a world.Achievement) string {
	lost := s.Achieved &^ a.Effects
	switch {
	case a.Rejected && t.wasAccepted(s, a):
		return "the node rejects the request"
	case lost&scenario.Succeeded != 0:
		return "the request gets no answer"
	case lost&scenario.WasReady != 0:
		return "the node does nothing for it"
	case s.Met != "" && !slices.Contains(a.Met, s.Met):
		return refusal.Listed(fmt.Sprintf("in place of %q it meets", s.Met), a.Met)
	case lost&scenario.WasFelt != 0:
		return "no message is sent there meanwhile"
	case lost&scenario.FollowedWork != 0:
		return "nothing is decided or answered before it"
	}
	return ""
}

// wasAccepted reports whether the request of a step, which a node has now rejected, got further in the failing run.
func (t *Target) wasAccepted(s *scenario.Step, now world.Achievement) bool {
	if s.Achieved&^now.Effects != 0 {
		return true
	}
	// A shrunk failure may record no effects. Its requests were probably accepted, or shrinking would have removed them.
	saved := t.latest.scenario
	isShrunkWithoutRecords := saved.IsShrunk() && !slices.ContainsFunc(saved.Steps, scenario.Step.HasRecord)
	return isShrunkWithoutRecords && now.Effects == 0
}
