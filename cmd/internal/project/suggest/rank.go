package suggest

import (
	"cmp"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A class is a kind of suggestion. Scores compare only within one.
type class int

const (
	ofState    class = iota // a field, or what a switch distinguishes
	ofRecovery              // the entry of a step
	ofBranch                // a rare branch
)

// turns is the order in which the classes give their best. In a large system fields decide so many
// branches that nothing else would be among the first by its score.
var turns = []class{ofState, ofState, ofRecovery, ofState, ofRecovery, ofBranch, ofState, ofRecovery, ofState, ofBranch}

// ranked returns the suggestions for packages by their scores.
func ranked(loaded []*packages.Package) (all []Suggestion) {
	for _, p := range loaded {
		f := gather(p)
		all = slices.Concat(all, f.states(), f.switches(), recovery(loaded, f), f.branches())
	}
	slices.SortStableFunc(all, func(a, b Suggestion) int { return cmp.Compare(b.score, a.score) })
	return all
}

// inTurns returns ranked suggestions with the best first.
func inTurns(ranked []Suggestion) (all []Suggestion) {
	left := map[class][]Suggestion{}
	for _, s := range ranked {
		left[s.class] = append(left[s.class], s)
	}
	for i := 0; len(all) < len(ranked); i++ {
		if c := turns[i%len(turns)]; len(left[c]) > 0 {
			all, left[c] = append(all, left[c][0]), left[c][1:]
		}
	}
	return all
}

// bestOfKinds returns, for each kind, the first suggestion with the highest score.
func bestOfKinds(all []Suggestion) (best []Suggestion) {
	for _, rivals := range ordered.Groups(all, func(s Suggestion) string { return s.kind }) {
		best = append(best, slices.MaxFunc(rivals, byScore))
	}
	return best
}

func byScore(a, b Suggestion) int { return cmp.Compare(a.score, b.score) }
