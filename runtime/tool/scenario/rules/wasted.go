//go:build go1.27

package rules

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file finds the steps that no longer do their work, in a scenario that cannot ask one run for the effect of each
// step: it is long, was never shrunk, or records no effects. Some steps of such a scenario act only by luck. So a step
// counts only if it has done nothing with any seed, and steps are judged by their kind, such as all "do write".

// The least numbers of requests whose failure shows that they no longer work, if nothing records that they ever did.
const (
	manyOfOneKind = 8
	manyOfCluster = 3 // of all its requests; a single call often fails because of the scenario's own fault
)

// A disuse has the steps that were idle, or whose request got an error, in every run so far.
type disuse struct {
	hasRuns bool
	steps   []wire.Idle
}

// add counts a run that has not failed.
func (d *disuse) add(s *scenario.Scenario, p *wire.Played) {
	lacksLaterSteps := p.Missed != nil && len(p.Acted) < len(s.Steps) // a cluster leaves them out
	if !isJudgedByKind(s) || lacksLaterSteps {
		return
	}
	steps := ordered.Filter(p.Doubtful, func(i wire.Idle) bool { return slices.Contains(p.Failed, i.Step) })
	if s.IsLoose() { // in any other scenario, an idle step is judged by itself
		isOnlyMissed := func(i wire.Idle) bool { return s.Steps[i.Step].When != nil && p.Came[i.Step] == "" }
		steps = append(steps, slices.DeleteFunc(slices.Clone(p.Idle), isOnlyMissed)...)
		slices.SortStableFunc(steps, func(a, b wire.Idle) int { return a.Step - b.Step })
	}
	if d.hasRuns {
		steps = inBoth(d.steps, steps)
	}
	d.hasRuns, d.steps = true, steps
}

// isJudgedByKind reports whether s expects a failure, and no single run is asked for the effects of all its requests.
func isJudgedByKind(s *scenario.Scenario) bool {
	recordsNothing := s.Ready == 0 && !slices.ContainsFunc(s.Steps, scenario.Step.HasRecord)
	return s.IsLoose() || s.Expect != "" && (Drawn(s) || recordsNothing)
}

// A stepKind is what similar steps have in common, whatever their machines, arguments and times.
type stepKind struct {
	verb        scenario.Verb
	name, every string
}

func kindOf(s scenario.Step) stepKind { return stepKind{s.Verb, s.Name, s.Every} }

// A tally counts the steps that are presumed to have acted in the failing run, and those of them that no longer do.
type tally struct{ all, idle int }

// wasted returns the steps that keep the runs from showing a fix.
func (d *disuse) wasted(s *scenario.Scenario) []wire.Idle {
	hasRecords := s.IsLoose() && slices.ContainsFunc(s.Steps, scenario.Step.HasRecord)
	hasActed := func(step scenario.Step) bool {
		switch {
		case hasRecords:
			return step.HasRecord()
		case step.IsRequest():
			return !step.Rejected
		}
		return s.Seeds > 0 // shrinking removes the faults without an effect
	}
	idle := ordered.Filter(d.steps, func(i wire.Idle) bool { return isFault(i) && hasActed(s.Steps[i.Step]) })
	isIdle := stepsOf(idle)
	kinds := map[stepKind]tally{}
	var requests tally
	for i, step := range s.Steps {
		if !hasActed(step) {
			continue
		}
		kinds[kindOf(step)] = kinds[kindOf(step)].plus(isIdle[i])
		if step.IsRequest() {
			requests = requests.plus(isIdle[i])
		}
	}
	needsNoLuck := s.IsLoose() && s.Seeds > 0 && s.Fails == s.Seeds
	noRequestWorks := requests.idle == requests.all && (s.ErrorIsDecided() || requests.all >= manyOfCluster)
	return ordered.Filter(idle, func(i wire.Idle) bool {
		step := s.Steps[i.Step]
		switch kind := kinds[kindOf(step)]; {
		case !step.IsRequest(): // whether a fault meets something is mostly luck
			return kind.idle == kind.all
		case needsNoLuck || noRequestWorks:
			return true
		case hasRecords:
			return 4*kind.idle > kind.all
		default:
			return kind.idle == kind.all && kind.all >= manyOfOneKind
		}
	})
}

func (t tally) plus(isIdle bool) tally {
	if t.all++; isIdle {
		t.idle++
	}
	return t
}
