package place

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// A site is the entry of a function, or the place after one of its statements. Its Value is the text of the statement.
type site struct {
	scenario.State
	reached  bool    // the run has visited it
	likeness float64 // higher if it is more like the site of the old trigger
}

// rewordedLikeness is the least likeness at which a statement counts as a reworded form of another.
const rewordedLikeness = 0.7

// sitesOf returns the sites of f, in the order of the outline.
func (v *Survey) sitesOf(f *function) (sites []site) {
	if f.source == nil {
		return nil
	}
	for _, text := range f.source.Sites {
		state := scenario.State{Kind: scenario.Func, Name: f.source.Name, Value: text}
		sites = append(sites, site{State: state, reached: v.cue.Reaches(state)})
	}
	return sites
}

// within returns the result for a state that was removed from f. The sites of f that the run has reached replace it.
func (v *Survey) within(f *function) Result {
	result := Result{Removed: true}
	for _, s := range v.sitesOf(f) {
		if s.reached {
			result.Triggers = append(result.Triggers, v.triggerAt(s.State))
		}
	}
	result.Replacements = min(len(result.Triggers), fewReplacements)
	return result
}

// followSite finds replacements for the site after a statement of the function n. An empty statement means its entry.
func (v *Survey) followSite(n name, statement string) Result {
	original := v.lookUp(n)
	text, _ := scenario.SplitStatement(statement)
	sites := v.sitesLike(n, text)
	var result Result
	reached := filter(sites, func(s site) bool { return s.reached })
	if len(reached) == 0 {
		return result
	}
	best := reached[0]
	bestText, _ := scenario.SplitStatement(best.Value)
	isDeleted := likeness(text, bestText) < rewordedLikeness
	for _, s := range reached {
		result.Triggers = append(result.Triggers, v.triggerAt(s.State))
		if s.likeness == best.likeness || (isDeleted && result.Replacements < fewReplacements) {
			result.Replacements++
		}
	}
	result.Removed = isDeleted

	// Nothing replaces the old site if it may still exist in code that the run has not reached.
	stillExists := original != nil && slices.ContainsFunc(v.sitesOf(original), func(s site) bool {
		withoutOrdinal, _ := scenario.SplitStatement(s.Value)
		return s.Name == v.trigger.Name && (s.Value == statement || withoutOrdinal == statement)
	})
	mayBeUnreached := slices.ContainsFunc(sites, func(s site) bool {
		if s.reached || s.likeness < best.likeness {
			return false
		}
		return original == nil || likeness(text, s.Value) >= rewordedLikeness
	})
	functionHasNotRun := original != nil && !original.ran
	if stillExists || mayBeUnreached || functionHasNotRun {
		result.Replacements = 0
	}
	return result
}

// sitesLike returns the sites to which a statement of the function n may have moved, the likeliest first. If that
// function still exists, only the function itself and its callees are searched.
func (v *Survey) sitesLike(n name, statement string) (sites []site) {
	const relationWeight = 0.1 // so that the text counts more than the function
	original := v.lookUp(n)
	for _, f := range v.functions {
		if original != nil && f != original && !original.calls(f.base) {
			continue
		}
		relation := n.relation(f.name)
		isRelated := relation == sameName || (original == nil && relation == sameType)
		textCounts := statement != "" || relation > unrelated // the entries of all functions have the same empty text
		for _, s := range v.sitesOf(f) {
			text, _ := scenario.SplitStatement(s.Value)
			s.likeness = likeness(statement, text)
			isReworded := textCounts && s.likeness >= rewordedLikeness
			if isRelated || isReworded {
				s.likeness += relationWeight * (float64(relation) + likeness(n.base, f.base))
				sites = append(sites, s)
			}
		}
	}
	slices.SortStableFunc(sites, func(a, b site) int { return cmp.Compare(b.likeness, a.likeness) })
	return sites
}

// followFunction finds replacements for a place of which only the function n is known. They are the sites of that
// function or, if it is gone, the sites of the functions to which it may have been renamed.
func (v *Survey) followFunction(n name) (result Result) {
	if f := v.lookUp(n); f != nil {
		return v.within(f)
	}
	entries := v.followSite(n, "")
	for i, entry := range entries.Triggers {
		if entry.Value == "" {
			result.Triggers = append(result.Triggers, v.within(v.lookUp(nameOf(entry.Name))).Triggers...)
		}
		if i < entries.Replacements {
			result.Replacements = len(result.Triggers)
		}
	}
	return result
}

// followAims finds replacements for a trigger that waits for any function in the scenario's lines "aim". The scenario
// can pass only if each of these functions has a replacement.
func (v *Survey) followAims() Result {
	var replacements, others []*scenario.Trigger
	allRun := true
	for _, aim := range v.scenario.Build.Aims {
		result := v.followFunction(nameOf(aim))
		replacements = append(replacements, result.Triggers[:result.Replacements]...)
		others = append(others, result.Triggers[result.Replacements:]...)
		allRun = allRun && result.Replacements > 0
	}
	result := Result{Triggers: slices.Concat(replacements, others)}
	if allRun {
		result.Replacements = len(replacements)
	}
	return result
}
