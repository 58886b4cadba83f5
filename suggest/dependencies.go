package suggest

import (
	"regexp"
	"slices"
)

// mostDependencies bounds the modules that suggestions add to a build, which instruments all of each.
const mostDependencies = 3

// syntactic matches the types whose state is a position in a text or a stream.
var syntactic = regexp.MustCompile(`(?i)(parser|lexer|scanner|tokenizer|decoder|encoder|reader|writer|iterator)$`)

// interleave alternates ranked suggestions for the own modules with those for dependencies, whose
// scores grow with their size. A dependency counts if a field in it goes through named states.
func interleave(ranked []Suggestion, own map[string]bool) (all []Suggestion) {
	var modules []string
	var inside, outside []Suggestion
	for _, s := range ranked {
		switch {
		case s.Module == "" || own[s.Module]:
			inside = append(inside, s)
		case s.field != nil && syntactic.MatchString(s.field.owner):
		default:
			outside = append(outside, s)
			if s.field != nil && constantsOf(s.field.Type()) >= 2 && !slices.Contains(modules, s.Module) {
				modules = append(modules, s.Module)
			}
		}
	}
	modules = modules[:min(len(modules), mostDependencies)]
	outside = slices.DeleteFunc(outside, func(s Suggestion) bool { return !slices.Contains(modules, s.Module) })
	inside, outside = inTurns(inside), inTurns(outside)
	for i := range max(len(inside), len(outside)) {
		for _, list := range [][]Suggestion{inside, outside} {
			if i < len(list) {
				all = append(all, list[i])
			}
		}
	}
	return all
}
