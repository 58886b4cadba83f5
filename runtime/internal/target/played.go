//go:build go1.26

package target

import (
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/refusal"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Read returns both forms of an input, without a run.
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
	p.Checks = x.spec.AppendChecks(nil)
	return x.bytes, p, nil
}

// Report completes the result of Read after the run of its input.
func (t *Target) Report(p *wire.Played) {
	tally := &t.world.Tally
	p.Hash = tally.Hash
	p.Checks = append(p.Checks, tally.Checks...)
	if tally.Excused != "" {
		p.Excused = t.world.Spec().AppendRecoveryChecks(nil)
	}
	var now time.Duration
	for _, part := range t.latest.plan.Parts {
		if part.From >= tally.Events {
			break
		}
		for len(p.Acted) <= part.Step {
			p.Acted = append(p.Acted, now)
		}
		now += part.Waits
		if part.Acts() || t.latest.plan.Steps[part.Step].Verb == scenario.Wait {
			p.Acted[part.Step] = now
		}
		if part.Acts() && hasAll(tally.Idle, part.From, part.To) {
			p.Idle = append(p.Idle, idle(part.Step, part.Action))
		}
	}
}

// RecoveryHasAsked reports whether the latest run has got as far as a request of its recovery.
func (t *Target) RecoveryHasAsked() bool { return t.world.Tally.RecoveryHasAsked }

// hasAll reports whether a sorted set has all numbers of a range.
func hasAll(set []int, from, to int) bool {
	first, _ := slices.BinarySearch(set, from)
	end, _ := slices.BinarySearch(set, to)
	return end-first == to-from
}

// idle says why an action has had no effect.
func idle(step int, a scenario.Action) wire.Idle {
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
	if a.Before.Nth > 0 {
		result.Why = fmt.Sprintf("that %s does not come before the next heal, the next such step or the recovery", a.Before.Name)
	}
	result.Why = fmt.Sprintf("%q had no effect: %s", a, result.Why)
	return result
}
