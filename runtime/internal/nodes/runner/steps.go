//go:build go1.27

package runner

import (
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file reports when the steps of a scenario have happened. A step has up to two parts: a cue, which waits for a
// time ("after 1s:") or for a trigger ("when elected:"), and an action ("kill a").

// A stepReporter goes through the parts of a scenario in order, and works out when each has happened in the latest run.
type stepReporter struct {
	*Runner
	report        *wire.Played
	now           time.Duration         // the time at the end of the parts so far
	arrivals      []environment.Arrival // the triggers that have come, and are yet to be reported
	triggerMissed bool                  // the latest trigger has timed out
}

// reportSteps adds to p when each step of the latest run has acted, and which steps have had no effect.
func (r *Runner) reportSteps(p *wire.Played) {
	steps := stepReporter{Runner: r, report: p, arrivals: r.world.Tally.Came}
	plan := r.latest.plan
	p.Came = map[int]string{}
	for _, part := range plan.Parts {
		// Stop where the run has ended. But a trigger can come, and crash its node, before its own step has begun.
		hasBegun := part.Event < r.world.Tally.Events
		if !hasBegun && len(steps.arrivals) == 0 {
			break
		}
		for len(p.Acted) <= part.Step {
			p.Acted = append(p.Acted, steps.now)
		}
		switch {
		case !part.IsCue:
			steps.addAction(part)
		case plan.Steps[part.Step].When != nil:
			steps.addTrigger(part)
		default:
			steps.now += part.Waits
		}
		p.Acted[part.Step] = steps.now
	}
}

// addAction reports an action. It skips an action that depends on a missed trigger, which has been reported already.
func (r *stepReporter) addAction(part course.Part) {
	action := &r.latest.course.Steps[part.Event]
	hasTrigger := r.latest.plan.Steps[part.Step].When != nil
	usesNodeOfTrigger := action.NodesAre != course.Named || action.ToAre != course.Named // as in "kill it"
	if r.triggerMissed && (hasTrigger || usesNodeOfTrigger) {
		return
	}
	if steps := r.world.Ledger.Steps; len(steps) > 0 && steps[part.Event].Exited {
		r.report.Exited = append(r.report.Exited, part.Step)
	}
	_, isIdle := slices.BinarySearch(r.world.Tally.Idle, part.Event)
	if isIdle {
		r.reportIdle(r.report, part)
	} else {
		r.reportEffects(r.report, part)
	}
}

// addTrigger reports a trigger, and advances r.now to the moment at which it has stopped waiting.
func (r *stepReporter) addTrigger(part course.Part) {
	hasCome := len(r.arrivals) > 0 && r.arrivals[0].Event == part.Event
	if hasCome {
		arrival := r.arrivals[0]
		r.arrivals = r.arrivals[1:]
		r.report.Came[part.Step] = course.Name(arrival.Node)
		r.now = arrival.At
		r.triggerMissed = false
		return
	}
	patience := r.latest.course.Steps[part.Event].Patience(r.latest.spec.Timeout)
	deadline := r.now + patience
	endOfRun := r.world.Waited()
	r.now = min(deadline, endOfRun)
	if deadline <= endOfRun {
		r.triggerMissed = true
		r.reportMissed(r.report, part.Step, patience)
	}
}

// reportMissed adds a trigger that has not come.
func (r *Runner) reportMissed(p *wire.Played, index int, patience time.Duration) {
	trigger := r.latest.plan.Steps[index].When
	mistake := trigger.Pos.Errorf("the trigger %q never came within %v%s", trigger, patience, r.otherValues(trigger))
	p.Idle = append(p.Idle, wire.Idle{Step: index, Why: mistake.Msg})
	if p.Missed == nil {
		p.Missed = refusal.Mistake(r.latest.scenario, mistake)
	}
}

// otherValues returns a hint that lists the values of a trigger's annotation, if no node has had the awaited value.
func (r *Runner) otherValues(trigger *scenario.Trigger) string {
	if trigger.Kind == scenario.Code {
		return r.otherPlaces(trigger.Name)
	}
	var values []string
	for _, topic := range r.world.Learned.States.Named(trigger.Name) {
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

// otherPlaces returns a hint with the nearest name of a place, if the nodes have never passed the awaited one.
func (r *Runner) otherPlaces(awaited string) string {
	names := r.world.Places.PlaceNames()
	if slices.Contains(names, awaited) {
		return ""
	}
	slices.Sort(names)
	return " (" + refusal.Choices(awaited, "the nodes have passed", names) + ")"
}
