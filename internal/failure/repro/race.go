package repro

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// A search may hit a race by luck, after faults that have nothing to do with it. No subset of those faults
// makes the race likely. A delay does, if it comes at a state that one side of the race visits shortly before
// the failure.

const (
	racingStates = 3 // how many states are tried
	raceDelay    = 200 * time.Millisecond
	raceTries    = 4 // delays in one run
)

// delays returns steps that delay each of the rare states before the end of a run, for each role.
func (l *visitLog) delays(end time.Duration) (steps []scenario.Step) {
	var states []scenario.State
	for _, a := range l.around(end+reaction, max(end-settle, 0)) {
		t := l.triggerFor(a.Record, a.At, true)
		if slices.Contains(states, t.State) || len(states) == racingStates {
			continue
		}
		states = append(states, t.State)
		for _, on := range l.sides(a.Machine, end) {
			when := *t
			when.On = on
			steps = append(steps, scenario.Step{When: &when, Action: scenario.Action{Verb: scenario.Delay, Target: scenario.Target{Kind: scenario.It}, By: raceDelay}})
		}
	}
	return steps
}

// sides returns targets for the machines that may race with each other. It names them by their roles at the
// given time, the rarest role first. If there are no roles, it returns the given machine.
func (l *visitLog) sides(machine string, at time.Duration) (sides []scenario.Target) {
	roles := l.roles(at)
	switch {
	case len(l.machines) == 1:
		return []scenario.Target{{}}
	case len(roles) == 0:
		return []scenario.Target{scenario.Machines(machine)}
	}
	holders := map[string]int{}
	for _, value := range l.valuesAt(roles[0], at) {
		holders[value]++
	}
	values := slices.Sorted(maps.Keys(holders))
	slices.SortStableFunc(values, func(a, b string) int { return cmp.Compare(holders[a], holders[b]) })
	for _, value := range values[:min(len(values), 2)] {
		sides = append(sides, scenario.Target{Kind: scenario.Holder, State: scenario.State{Name: roles[0], Value: value}})
	}
	return sides
}

// delayWays returns ways that replace all steps of the run by delays.
func (r *reducer) delayWays() (ways []*way) {
	for _, delay := range r.log.delays(r.origin.length) {
		steps := append(slices.Repeat([]scenario.Step{delay}, raceTries), waitStep(settle))
		ways = append(ways, &way{after: func(int) []scenario.Step { return steps }})
	}
	return ways
}

// withDelays adds a delay after the last step that has acted.
func (k *shrinker) withDelays(w witness, _ int) (all []*scenario.Scenario) {
	if n := w.reached(); len(w.Steps) >= mostSteps || w.length-w.before(n) >= time.Second || w.missed {
		return nil
	}
	for _, delay := range k.visits().delays(w.length) {
		c := w.Clone()
		c.Steps = slices.Insert(c.Steps, w.reached(), delay)
		all = append(all, c)
	}
	return all
}
