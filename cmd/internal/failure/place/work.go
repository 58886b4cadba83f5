package place

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// LaterWork handles a trigger that comes while its code has nothing to do, such as a ticker that finds an empty queue.
// It returns triggers for the statements that first run well after the step was due, in the trigger's functions or in
// their callees.
func (v *Survey) LaterWork() (triggers []*scenario.Trigger) {
	functions := v.functionsOfTrigger()
	for _, state := range v.visited.LaterSites() {
		hasOrCallsSite := func(f *function) bool {
			hasSite := f.source != nil && f.source.Name == state.Name
			return hasSite || f.calls(nameOf(state.Name).base)
		}
		if slices.ContainsFunc(functions, hasOrCallsSite) {
			triggers = append(triggers, &scenario.Trigger{State: state, On: v.trigger.On, Nth: 1})
		}
	}
	return triggers
}

// Unlocks returns triggers for the statements that release a lock, in the trigger's functions and in the other
// callers of its system call.
func (v *Survey) Unlocks() (triggers []*scenario.Trigger) {
	functions := v.functionsOfTrigger()
	calls := ordered.Filter(v.calls, func(c call) bool { return c.Name == v.trigger.Name && scenario.MatchCallers(v.trigger.Value, c.Text) })
	for _, f := range v.functions {
		isCaller := slices.ContainsFunc(calls, func(c call) bool { return c.isUnder(f.name) })
		if isCaller || slices.Contains(functions, f) {
			triggers = append(triggers, v.atSitesOf(f).Triggers...)
		}
	}
	return ordered.Filter(triggers, func(t *scenario.Trigger) bool { return strings.Contains(t.Value, "Unlock()") })
}

// functionsOfTrigger returns the functions that the trigger names, or that have its annotation.
func (v *Survey) functionsOfTrigger() (all []*function) {
	var names []name
	switch t := v.trigger; t.Kind {
	case scenario.Syscall:
		names = namesOf(t.Value)
	case scenario.Func:
		names = namesOf(t.Name)
	default:
		for _, a := range v.harness.Annotations {
			if source := v.program.At(a.Pos); source != nil && v.awaits(a.StateName()) {
				names = append(names, nameOf(source.Name))
			}
		}
	}
	for _, n := range names {
		if f := v.lookUp(n); f != nil {
			all = append(all, f)
		}
	}
	return all
}
