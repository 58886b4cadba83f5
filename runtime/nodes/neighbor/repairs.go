//go:build go1.26

package neighbor

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"unicode"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// repairSeeds is how many other seeds a trial gets, because a further random number changes who leads.
const repairSeeds = 6

// repairsOf returns the changes that may undo the first loss of a trial, the likeliest first.
func (s *search) repairsOf(t *trial) (all []change) {
	if t == s.written {
		all = followReadiness(t)
	}
	if len(t.losses) == 0 {
		return all
	}
	i := t.losses[0].Step
	all = append(all, s.renames(t, i)...)
	for _, by := range slices.Backward(t.played.Misses) {
		all = append(all, delayAction(i, by), delay(t.cueOf(i), by), delay(0, by))
	}
	if t.missed(i) && t.Steps[i].When.Value != "" {
		all = append(all, anyValues(t.Steps[i].When.State, true)...)
	}
	for range repairSeeds {
		all = append(all, s.otherSeed())
	}
	all = append(all, s.delays(0, 0.25, 0.5, 1, 2, 3, 5, 10, 20, 50)...)
	all = append(all, s.delays(i, 0.25, 0.5, 1, 2, 5, 20)...)
	return append(all, s.changesAt(t, i)...)
}

// followReadiness moves the steps as far as the first message has moved, by a later start or by another timeout.
func followReadiness(t *trial) (all []change) {
	today := t.played.Ready
	if today == t.Ready {
		return nil
	}
	all = append(all, delay(0, today-t.Ready))
	if today > 0 && t.Ready > 0 {
		all = append(all, scale(func() float64 { return float64(today) / float64(t.Ready) }))
	}
	return all
}

// toSends delays each of the last steps of a run until one of the next messages is sent.
func toSends(p *wire.Played) (all []change) {
	const steps, sends = 6, 4
	for nth := range sends {
		for i := len(p.Acted) - 1; i >= max(len(p.Acted)-steps, 0); i-- {
			if next, _ := slices.BinarySearch(p.Sends, p.Acted[i]+1); next+nth < len(p.Sends) {
				all = append(all, delayAction(i, p.Sends[next+nth]-p.Acted[i]))
			}
		}
	}
	return all
}

// cueOf returns the latest step up to step i that has a cue, or else 0.
func (t *trial) cueOf(i int) int {
	for i > 0 && t.Steps[i].AtOnce {
		i--
	}
	return i
}

// renames replaces a kind or file of step i that the nodes no longer use, by each one that they did not use before.
func (s *search) renames(t *trial, i int) (all []change) {
	old := nameIn(&t.Steps[i])
	if old == "" || s.saw[old] {
		return nil
	}
	for _, name := range t.played.Saw {
		if slices.Contains(t.Saw, name) {
			continue
		}
		all = append(all, change{how: inPlaceOf(name, old), guesses: !slices.Contains(t.Saw, old), apply: func(t *trial) {
			t.replaced = append(t.replaced, old)
			for i := range t.Steps {
				exchange(&t.Steps[i].Met, old, name)
				exchange(&t.Steps[i].Every, old, name)
			}
		}})
	}
	return all
}

// nameIn returns the kind of message or the file that a step names, or "".
func nameIn(s *scenario.Step) string { return cmp.Or(s.Every, s.Met) }

func inPlaceOf(name, old string) string { return fmt.Sprintf("%q in place of %q", name, old) }

// anyValues lets the triggers of an annotation take any value, because an edit may have renamed the values. More
// visits count then, so the neighbors also wait for later visits.
func anyValues(state scenario.State, guesses bool) (all []change) {
	const mostSkipped = 16
	for skipped := range mostSkipped {
		all = append(all, ofTriggers("any value", state.Name, guesses, func(t *scenario.Trigger) {
			t.Value = ""
			t.Becomes = false
			t.Nth += skipped
		}))
	}
	return all
}

func ofTriggers(how, name string, guesses bool, edit func(*scenario.Trigger)) change {
	return change{how: how, guesses: guesses, apply: func(t *trial) {
		for _, s := range t.Steps {
			if s.When != nil && s.When.Name == name {
				edit(s.When)
			}
		}
	}}
}

// otherStates returns what a state may have become, if the harness has refused a trial because it lacks that state.
func (s *search) otherStates(t *trial) []change {
	m := t.played.Refused
	if m.Step < 0 || !hasFailed(s.Scenario) {
		return nil
	}
	refused := t.Steps[m.Step]
	if refused.When == nil || refused.Positions()[m.Part] != refused.When.Pos {
		return nil
	}
	state := refused.When.State
	for _, item := range s.Items {
		if item.Group != "" && (item.Title() == state.Name || item.Name == state.Name) {
			return append(otherBins(state, item), anyValues(state, false)...)
		}
	}
	return s.otherNames(state)
}

func otherBins(state scenario.State, item ijon.Item) (all []change) {
	for _, bin := range item.Bins {
		all = append(all, ofTriggers(inPlaceOf(bin.Name, state.Value), state.Name, false, func(t *scenario.Trigger) {
			exchange(&t.Value, state.Value, bin.Name)
		}))
	}
	return all
}

// otherNames tries each annotation that can have the value of a state. Whoever renames an annotation can correct its
// scenarios. But a guessed state changes its name with the code, so it is known by a constant that only it has.
func (s *search) otherNames(state scenario.State) (all []change) {
	rename := func(name string, guesses bool) {
		all = append(all, ofTriggers(inPlaceOf(name, state.Name), state.Name, guesses, func(t *scenario.Trigger) { t.Name = name }))
	}
	hasValue := func(b ijon.Bin) bool { return state.Value == "" || b.Name == state.Value }
	items := slices.DeleteFunc(slices.Clone(s.Items), func(item ijon.Item) bool {
		return item.Group == "" || !slices.ContainsFunc(item.Bins, hasValue)
	})
	for _, item := range items {
		isSame := len(items) == 1 && wire.IsGuessed(item.Pos) && isConstant(state.Value)
		rename(item.Title(), !isSame)
	}
	for _, a := range s.Annotations {
		rename(a.StateName(), true)
	}
	return all
}

// isConstant reports whether a value is a name from the code, and not a number or a truth value.
func isConstant(value string) bool {
	_, err := strconv.ParseBool(value)
	return err != nil && value != "" && unicode.IsLetter([]rune(value)[0])
}
