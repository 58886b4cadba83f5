package place

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/neighbor/clusters"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A site is the entry of a function, or the place after one of its statements. Its Value is the text of the statement.
type site struct {
	scenario.State
	reached bool    // the run has visited it
	score   float64 // higher if it is more like the site of the old trigger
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
		sites = append(sites, site{State: state, reached: v.visited.Reaches(state)})
	}
	return sites
}

// atSitesOf returns the result for a state that was removed from f. The reached sites of f replace it.
func (v *Survey) atSitesOf(f *function) clusters.Fate {
	result := clusters.Fate{Removed: true}
	for _, s := range v.sitesOf(f) {
		if s.reached {
			result.Triggers = append(result.Triggers, v.triggerAt(s.State))
		}
	}
	result.Replacements = min(len(result.Triggers), fewReplacements)
	return result
}

// followSite finds replacements for the site after a statement of the function n. An empty statement means its entry.
func (v *Survey) followSite(n name, statement string) clusters.Fate {
	text := withoutOrdinal(statement)
	sites := v.sitesLike(n, text)
	reached := ordered.Filter(sites, func(s site) bool { return s.reached })
	if len(reached) == 0 {
		return cannotPass(nil)
	}
	// A reworded statement is replaced by its best matches. A deleted statement has no good match, so a few more
	// sites replace it.
	best := reached[0]
	isDeleted := likeness(text, withoutOrdinal(best.Value)) < rewordedLikeness
	result := clusters.Fate{Removed: isDeleted}
	for _, s := range reached {
		result.Triggers = append(result.Triggers, v.triggerAt(s.State))
		needsMore := isDeleted && result.Replacements < fewReplacements
		if s.score == best.score || needsMore {
			result.Replacements++
		}
	}
	rivals := ordered.Filter(sites, func(s site) bool { return !s.reached && s.score >= best.score })
	if v.siteMayBeUnreached(n, statement, rivals) {
		result.Replacements = 0 // so the scenario cannot pass
	}
	return result
}

// siteMayBeUnreached reports whether a statement of the function n may still exist in code that the run has not
// reached. The rivals are the unreached sites that match the statement at least as well as any reached site.
func (v *Survey) siteMayBeUnreached(n name, statement string, rivals []site) bool {
	original := v.lookUp(n)
	if original == nil { // the function is gone, so any rival may have its code
		return len(rivals) > 0
	}
	if !original.ran {
		return true
	}
	for _, s := range v.sitesOf(original) {
		hasSameText := s.Value == statement || withoutOrdinal(s.Value) == statement
		if s.Name == v.trigger.Name && hasSameText {
			return true
		}
	}
	text := withoutOrdinal(statement)
	return slices.ContainsFunc(rivals, func(s site) bool { return likeness(text, s.Value) >= rewordedLikeness })
}

// withoutOrdinal returns the text of a statement without the number that distinguishes equal statements in a function.
func withoutOrdinal(statement string) string {
	text, _ := scenario.SplitStatement(statement)
	return text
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
		mayBeSameFunction := relation == sameName || (original == nil && relation == sameType)
		textCounts := statement != "" || relation > unrelated // the entries of all functions have the same empty text
		for _, s := range v.sitesOf(f) {
			s.score = likeness(statement, withoutOrdinal(s.Value))
			isReworded := textCounts && s.score >= rewordedLikeness
			if mayBeSameFunction || isReworded {
				s.score += relationWeight * (float64(relation) + likeness(n.base, f.base))
				sites = append(sites, s)
			}
		}
	}
	slices.SortStableFunc(sites, func(a, b site) int { return cmp.Compare(b.score, a.score) })
	return sites
}

// followFunction finds replacements for a place of which only the function n is known. They are the sites of that
// function or, if it is gone, the sites of the functions to which it may have been renamed.
func (v *Survey) followFunction(n name) (result clusters.Fate) {
	if f := v.lookUp(n); f != nil {
		return v.atSitesOf(f)
	}
	// Look for the entry of the function, and expand each entry that is found to the sites of its function.
	found := v.followSite(n, "")
	for i, t := range found.Triggers {
		isEntry := t.Value == ""
		if isEntry {
			renamed := v.lookUp(nameOf(t.Name))
			result.Triggers = append(result.Triggers, v.atSitesOf(renamed).Triggers...)
		}
		if i < found.Replacements { // the sites of a replacement are replacements too
			result.Replacements = len(result.Triggers)
		}
	}
	return result
}

// followAims finds replacements for a trigger that waits for any function in the scenario's lines "aim". The scenario
// can pass only if each of these functions has a replacement.
func (v *Survey) followAims() clusters.Fate {
	var replacements, others []*scenario.Trigger
	allReplaced := true
	for _, aim := range v.scenario.Build.Aims {
		result := v.followFunction(nameOf(aim))
		replacements = append(replacements, result.Triggers[:result.Replacements]...)
		others = append(others, result.Triggers[result.Replacements:]...)
		allReplaced = allReplaced && result.Replacements > 0
	}
	result := clusters.Fate{Triggers: slices.Concat(replacements, others)}
	if allReplaced {
		result.Replacements = len(replacements)
	}
	return result
}
