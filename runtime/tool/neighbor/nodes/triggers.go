//go:build go1.27

package nodes

import (
	"slices"
	"strconv"
	"unicode"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file proposes repairs for a trigger, such as "when role becomes Leader", after an edit of the code has renamed
// its annotation ("role") or its value ("Leader").

// otherStates returns repairs for a trial that the harness has refused because a trigger names an unknown state. If the
// trigger's item of a covergroup still exists, they try other values. Otherwise they try other names.
func (s *search) otherStates(t *trial) []change {
	mistake := t.played.Refused
	mistakeIsInStep := mistake.Step >= 0
	if !mistakeIsInStep || !recordsFailure(s.Scenario) {
		return nil
	}
	refused := t.Steps[mistake.Step]
	mistakeIsInTrigger := refused.When != nil && refused.Positions()[mistake.Part] == refused.When.Pos
	if !mistakeIsInTrigger {
		return nil
	}
	state := refused.When.State
	for _, item := range s.Items {
		hasName := item.Title() == state.Name || item.Name == state.Name
		if isInCovergroup(item) && hasName {
			return append(otherBins(state, item), anyValues(state)...)
		}
	}
	return s.otherNames(state)
}

func isInCovergroup(item probe.Item) bool { return item.Group != "" }

// otherBins returns repairs that replace the value of a state by each bin of its item.
func otherBins(state scenario.State, item probe.Item) (all []change) {
	for _, bin := range item.Bins {
		all = append(all, editTriggers(inPlaceOf(bin.Name, state.Value), state.Name, func(t *scenario.Trigger) {
			edit.Exchange(&t.Value, state.Value, bin.Name)
		}))
	}
	return all
}

// anyValues returns repairs that drop the value from the triggers of a state, because an edit may have renamed the
// value. "when role" matches more visits than "when role becomes Leader", so the repairs also try later visits.
func anyValues(state scenario.State) (all []change) {
	const mostSkipped = 16
	for skipped := range mostSkipped {
		all = append(all, editTriggers("any value", state.Name, func(t *scenario.Trigger) {
			t.Value = ""
			t.Becomes = false
			t.Nth += skipped
		}))
	}
	return all
}

// otherNames returns repairs that replace the name of a state by the name of each annotation that may have its value.
//
// These repairs are speculative, because a user who renames an annotation can correct its scenarios. The exception is
// an annotation that ijongo has added automatically, whose name follows the code. If it is the only item whose values
// include the awaited constant, such as StateLeader, it counts as the same annotation.
func (s *search) otherNames(state scenario.State) (all []change) {
	hasValue := func(b probe.Bin) bool { return state.Value == "" || b.Name == state.Value }
	var candidates []probe.Item
	for _, item := range s.Items {
		if isInCovergroup(item) && slices.ContainsFunc(item.Bins, hasValue) {
			candidates = append(candidates, item)
		}
	}
	for _, item := range candidates {
		isAutomatic := wire.IsGuessed(item.Pos)
		isSame := isAutomatic && len(candidates) == 1 && isConstant(state.Value)
		c := renameInTriggers(state.Name, item.Title())
		c.speculative = !isSame
		all = append(all, c)
	}
	for _, a := range s.Annotations {
		c := renameInTriggers(state.Name, a.StateName())
		c.speculative = true
		all = append(all, c)
	}
	return all
}

func renameInTriggers(old, name string) change {
	return editTriggers(inPlaceOf(name, old), old, func(t *scenario.Trigger) { t.Name = name })
}

// editTriggers returns the change that edits every trigger with a name.
func editTriggers(how, name string, apply func(*scenario.Trigger)) change {
	return change{how: how, apply: func(t *trial) {
		for _, s := range t.Steps {
			if s.When != nil && s.When.Name == name {
				apply(s.When)
			}
		}
	}}
}

// isConstant reports whether a value is a name from the code, and not a number or a truth value.
func isConstant(value string) bool {
	_, err := strconv.ParseBool(value)
	isBool := err == nil
	return !isBool && value != "" && unicode.IsLetter([]rune(value)[0])
}
