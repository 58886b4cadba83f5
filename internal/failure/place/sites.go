package place

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// A site is a place in a function, and how much it is like the one that is followed.
type site struct {
	scenario.State
	reached  bool
	likeness float64
}

// alike is the least likeness of a statement to its reworded form.
const alike = 0.7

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

// within returns the result for a state that is gone from f: the statements of f stand in for it.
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

// followSite follows the place after a statement of a function. An empty statement is the function's entry.
func (v *Survey) followSite(n name, statement string) Result {
	own := v.lookUp(n)
	text, _ := scenario.SplitStatement(statement)
	sites := v.sitesLike(n, text)
	var result Result
	reached := filter(sites, func(s site) bool { return s.reached })
	if len(reached) == 0 {
		return result
	}
	best := reached[0]
	bestText, _ := scenario.SplitStatement(best.Value)
	isDeleted := likeness(text, bestText) < alike
	for _, s := range reached {
		result.Triggers = append(result.Triggers, v.triggerAt(s.State))
		if s.likeness == best.likeness || isDeleted && result.Replacements < fewReplacements {
			result.Replacements++
		}
	}
	result.Removed = isDeleted
	isThere := own != nil && slices.ContainsFunc(v.sitesOf(own), func(s site) bool {
		withoutOrdinal, _ := scenario.SplitStatement(s.Value)
		return s.Name == v.trigger.Name && (s.Value == statement || withoutOrdinal == statement)
	})
	mayBeUnreached := slices.ContainsFunc(sites, func(s site) bool {
		return !s.reached && s.likeness >= best.likeness && (own == nil || likeness(text, s.Value) >= alike)
	})
	if isThere || mayBeUnreached || own != nil && !own.ran {
		result.Replacements = 0
	}
	return result
}

// sitesLike returns the sites that may be the one after a statement of a function, the likeliest first. If the
// function is still there, the statement is in it or in a function that it calls.
func (v *Survey) sitesLike(n name, statement string) (sites []site) {
	const relationWeight = 0.1 // so that the text counts more than the function
	own := v.lookUp(n)
	for _, f := range v.functions {
		if own != nil && f != own && !own.calls(f.base) {
			continue
		}
		relation := n.relation(f.name)
		for _, s := range v.sitesOf(f) {
			text, _ := scenario.SplitStatement(s.Value)
			s.likeness = likeness(statement, text)
			isRelated := relation == sameName || own == nil && relation == sameType
			if isRelated || s.likeness >= alike && (statement != "" || relation > unrelated) {
				s.likeness += relationWeight * (float64(relation) + likeness(n.base, f.base))
				sites = append(sites, s)
			}
		}
	}
	slices.SortStableFunc(sites, func(a, b site) int { return cmp.Compare(b.likeness, a.likeness) })
	return sites
}

// followFunction follows a place of which only the function is known: all statements of its replacements stand in for it.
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

// followAims follows a window at the functions of the lines "aim", all of which are gone.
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
