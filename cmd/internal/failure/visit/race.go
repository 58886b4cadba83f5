package visit

import (
	"maps"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

const (
	racingStates = 3 // how many states are tried
	racingSites  = 4 // how many statements are tried
	raceDelay    = 200 * time.Millisecond
)

// Delays returns steps that may decide a race before the end of a run: at each rare state, for each role, and at the
// last statements.
func (l *Log) Delays(end time.Duration) (steps []scenario.Step) {
	add := func(when scenario.Trigger, on scenario.Target) {
		when.On = on
		steps = append(steps, scenario.Step{When: &when, Verb: scenario.Delay, Target: scenario.Target{Kind: scenario.It}, By: raceDelay})
	}
	var states []scenario.State
	for _, a := range l.Around(end+Reaction, max(end-edit.Settle, 0)) {
		t := l.TriggerFor(a.Record, a.At, true)
		if slices.Contains(states, t.State) || len(states) == racingStates {
			continue
		}
		states = append(states, t.State)
		for _, on := range l.sides(a.Machine, end) {
			add(*t, on)
		}
	}
	for _, state := range l.lastSites(end) {
		add(scenario.Trigger{State: state, Nth: 1}, scenario.Target{})
	}
	return steps
}

// lastSites returns the last statements that servers are known to have run before the end, the latest first. The loser
// of a race fails soon after the statement at which it was overtaken.
func (l *Log) lastSites(end time.Duration) (states []scenario.State) {
	for _, r := range slices.Backward(l.sites) {
		if r.At < end-edit.Settle || len(states) == racingSites {
			break
		}
		state := scenario.State{Kind: scenario.Func, Name: r.Name, Value: r.Text}
		if r.At <= end && r.Machine != scenario.Clients && !slices.Contains(states, state) {
			states = append(states, state)
		}
	}
	return states
}

// sides returns targets for the machines that may race with each other. It names them by their roles at the
// given time, the rarest role first. If there are no roles, it returns the given machine.
func (l *Log) sides(machine string, at time.Duration) (sides []scenario.Target) {
	roles := l.Roles(at)
	switch {
	case len(l.Machines) == 1:
		return []scenario.Target{{}}
	case len(roles) == 0:
		return []scenario.Target{scenario.Machines(machine)}
	}
	holders := map[string]int{}
	for _, value := range l.valuesAt(roles[0], at) {
		holders[value]++
	}
	values := slices.Sorted(maps.Keys(holders))
	slices.SortStableFunc(values, ordered.By(func(a string) int { return holders[a] }))
	for _, value := range ordered.Head(values, 2) {
		sides = append(sides, scenario.Target{Kind: scenario.Holder, State: scenario.State{Name: roles[0], Value: value}})
	}
	return sides
}
