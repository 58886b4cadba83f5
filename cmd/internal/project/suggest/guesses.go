package suggest

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// Guesses returns suggestions for a library, for [rewrite.Plan.WithGuesses]. Each is the text of a sidecar, and has
// not been type-checked. Best is the number of top suggestions that guide the search. A further suggestion only
// observes, and is returned only if it declares one of the awaited states, which scenarios wait for.
func Guesses(library []*packages.Package, best int, awaited []string) (sidecars []string) {
	var taken []string
	for _, s := range inTurns(ranked(library)) {
		name := cmp.Or(s.name(), strings.TrimPrefix(s.Place, "watch ")) // an unnamed watch goes by its field
		if slices.Contains(taken, name) {
			continue // renaming duplicates would make the name of a state depend on the other suggestions
		}
		taken = append(taken, name)
		if len(taken) > best {
			s.Dropped = "only a scenario waits for it" // a dropped suggestion only observes
		}
		// A state belongs to the suggestion if its first word is the name: the covergroup "node" declares "node.role".
		declares := regexp.MustCompile(`^` + regexp.QuoteMeta(name) + `($|[^\pL\pN_])`)
		guides := s.Dropped == ""
		if guides || slices.ContainsFunc(awaited, declares.MatchString) {
			sidecars = append(sidecars, Sidecar([]Suggestion{s}))
		}
	}
	return sidecars
}
