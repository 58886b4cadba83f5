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

// reportLedger adds what the nodes have done in the whole run.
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
			if topic.Evaluated() || slices.ContainsFunc(topic.States, ledger.Visited) {
				p.Evaluated[name] = p.Evaluated[name] || slices.ContainsFunc(topic.States, hasCome)
			}
		}
	}
}

// reportAction adds what the action of a step has achieved, and what it lacks.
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
		idle.Lost = !idle.Repair && (s.HasRecord() || t.latest.scenario.IsShrunk())
	} else if lack := t.lackOf(s, a); lack != "" {
		idle = wire.Idle{Step: part.Step, Lost: true, Why: fmt.Sprintf("%q has lost its effect: %s", s.Action, lack)}
	} else {
		return
	}
	if idle.Lost {
		idle.Why += " (" + lostAdvice + ")"
		if isFirst := !slices.ContainsFunc(p.Idle, func(i wire.Idle) bool { return i.Lost }); isFirst {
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

// metBy returns the name that a step can record without changing its run, or "".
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
	switch lost := s.Achieved &^ a.Effects; {
	case a.Rejected && (lost != 0 || lacksRecords(t.latest.scenario) && a.Effects == 0):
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

// lacksRecords reports whether a scenario is a shrunk failure without records. Its requests were probably accepted
// then, or shrinking would have removed them.
func lacksRecords(s *scenario.Scenario) bool {
	return s.IsShrunk() && !slices.ContainsFunc(s.Steps, scenario.Step.HasRecord)
}
