//go:build go1.26

package target

import (
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/refusal"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Read describes an input without running it. It returns the header of a byte input that has the same seed and
// settings, and a report with the input's scenario.
func (t *Target) Read(input []byte) ([]byte, *wire.Played, error) {
	x, err := t.translate(input)
	if err != nil {
		return nil, nil, err
	}
	if x.refused != nil {
		return nil, &wire.Played{Refused: refusal.Mistake(x.scenario, x.refused)}, nil
	}
	p := &wire.Played{Scenario: string(x.scenario.Format()), Machines: step.Names(x.spec.Nodes), Go: runtime.Version()}
	for _, s := range x.spec.Settings {
		p.Settings = append(p.Settings, wire.Choice{Name: s.Name, Value: s.Values[s.Chosen], Implied: s.Chosen == 0})
	}
	p.NodesTimeout = x.spec.Timeout
	p.Checks = x.spec.AppendChecks(nil)
	if x.spec.Goroutines {
		p.Checks = append(p.Checks, goroutines.Check)
	}
	return t.world.Format.Header(x.course.Seed, t.world.NewHeader(&x.spec.Setup)...), p, nil
}

// Report completes the result of Read after the run of its input.
func (t *Target) Report(p *wire.Played) {
	tally := &t.world.Tally
	p.Hash = tally.Hash
	p.Checks = append(p.Checks, tally.Checks...)
	if tally.Excused != "" {
		p.Excused = t.world.Spec().AppendRecoveryChecks(nil)
	}
	t.reportLedger(p)
	t.reportSteps(p)
	p.Sends = t.world.Ledger.SendsAfter(p.Acted)
}

// reportSteps says when each step of the latest run has acted, and which steps have had no effect.
func (t *Target) reportSteps(p *wire.Played) {
	tally := &t.world.Tally
	plan := t.latest.plan
	patience := step.Patience * t.latest.spec.Timeout
	arrivals := tally.Came // the triggers that have come, and that the loop has yet to report
	triggerMissed := false // the latest trigger has not come
	var now time.Duration
	p.Came = map[int]string{}
	for _, part := range plan.Parts {
		// Stop where the run has ended. But a trigger can come, and crash its node, before its own step has begun.
		hasBegun := part.Event < tally.Events
		if !hasBegun && len(arrivals) == 0 {
			break
		}
		for len(p.Acted) <= part.Step {
			p.Acted = append(p.Acted, now)
		}
		_, isIdle := slices.BinarySearch(tally.Idle, part.Event)
		s := &plan.Steps[part.Step]
		switch {
		case !part.IsCue: // an action
			event := &t.latest.course.Steps[part.Event]
			needsTrigger := s.When != nil || event.NodesAre != step.Named || event.ToAre != step.Named
			isExplained := triggerMissed && needsTrigger // by the report of the missed trigger
			if !isExplained {
				t.reportAction(p, part, isIdle)
			}
		case s.When == nil: // a wait
			now += part.Waits
		case len(arrivals) > 0 && arrivals[0].Event == part.Event: // a trigger that has come
			p.Came[part.Step] = step.Name(arrivals[0].Node)
			now = arrivals[0].At
			arrivals = arrivals[1:]
			triggerMissed = false
		case t.world.Waited() < now+patience: // a trigger that was still waiting when the run ended
			now = t.world.Waited()
		default: // a trigger that has timed out
			now += patience
			triggerMissed = true
			t.reportMissed(p, part.Step, patience)
		}
		p.Acted[part.Step] = now
	}
}

// reportMissed adds a trigger that has not come.
func (t *Target) reportMissed(p *wire.Played, index int, patience time.Duration) {
	trigger := t.latest.plan.Steps[index].When
	mistake := trigger.Pos.Errorf("the trigger %q never came within %v%s", trigger, patience, t.otherValues(trigger))
	p.Idle = append(p.Idle, wire.Idle{Step: index, Why: mistake.Msg})
	if p.Missed == nil {
		p.Missed = refusal.Mistake(t.latest.scenario, mistake)
	}
}

// otherValues returns a hint that lists the values of a trigger's annotation, if no node has had the awaited value.
func (t *Target) otherValues(trigger *scenario.Trigger) string {
	var values []string
	for _, topic := range t.world.States.Named(trigger.Name) {
		for _, s := range topic.States {
			if s.Has(trigger.Value) {
				return ""
			}
			values = append(values, strconv.Quote(s.Value))
		}
	}
	if values == nil {
		return ""
	}
	return " (" + refusal.Listed("the nodes had", values) + ")"
}

// RecoveryHasAsked reports whether the latest run has got as far as a request of its recovery.
func (t *Target) RecoveryHasAsked() bool { return t.world.Tally.RecoveryHasAsked }

// idle says why an action has had no effect.
func (t *Target) idle(step int, a scenario.Action) wire.Idle {
	result := wire.Idle{Step: step}
	switch a.Verb {
	case scenario.Release, scenario.Heal, scenario.Resume, scenario.Start:
		result.Why = "there is no fault for it to end"
		result.Repair = true
	case scenario.Deliver:
		result.Why = "no message waits there, or the link is cut, or the receiver does not run"
	case scenario.Reorder:
		result.Why = "fewer than two messages wait there"
	case scenario.Lose, scenario.Duplicate, scenario.Postpone:
		result.Why = "no message waits there"
	case scenario.Hold, scenario.Block, scenario.Partition:
		result.Why = "the links are cut already"
	default:
		result.Why = "the node does not run"
	}
	if a.Every != "" {
		result.Why = "no such message is sent there meanwhile"
		if kinds := t.world.Kinds(); len(kinds) > 0 && !slices.Contains(kinds, a.Every) {
			result.Why += " (" + refusal.Choices(a.Every, "the nodes send", kinds) + ")"
		}
	}
	if a.Before.Nth > 0 {
		result.Why = fmt.Sprintf("that %s does not come before the next heal, the next such step or the recovery", a.Before.Name)
	}
	result.Why = fmt.Sprintf("%q had no effect: %s", a, result.Why)
	return result
}
