package suggest

import (
	"regexp"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// mostDependencies bounds the modules that suggestions add to a build, which instruments all of each.
const mostDependencies = 3

// syntactic matches the types whose state is a position in a text or a stream.
var syntactic = regexp.MustCompile(`(?i)(parser|lexer|scanner|tokenizer|decoder|encoder|reader|writer|iterator)$`)

// interleave alternates ranked suggestions for the own modules with those for dependencies, whose
// scores grow with their size. A dependency counts if a field in it goes through named states.
//
// The dependencies take turns too, or the many branches of an interpreter would crowd out the role of a
// Raft node. Those with the most steps of recovery and rare branches come first, as they implement protocols.
func interleave(ranked []Suggestion, own map[string]bool) []Suggestion {
	var modules []string
	var inside []Suggestion
	outside, steps := map[string][]Suggestion{}, map[string]int{}
	for _, s := range ranked {
		switch {
		case s.Module == "" || own[s.Module]:
			inside = append(inside, s)
		case s.field != nil && syntactic.MatchString(s.field.owner):
		default:
			outside[s.Module] = append(outside[s.Module], s)
			if s.class != ofState {
				steps[s.Module]++
			}
			if s.field != nil && constantsOf(s.field.Type()) >= 2 {
				modules = ordered.Add(modules, s.Module)
			}
		}
	}
	slices.SortStableFunc(modules, func(a, b string) int { return steps[b] - steps[a] })
	var lists [][]Suggestion
	for _, m := range ordered.Head(modules, mostDependencies) {
		lists = append(lists, inTurns(outside[m]))
	}
	return ordered.InTurns(inTurns(inside), ordered.InTurns(lists...))
}
