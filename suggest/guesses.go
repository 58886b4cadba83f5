package suggest

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// Guesses returns suggestions for a library, unchecked and each as a sidecar, for [rewrite.Plan.WithGuesses]. So many
// of the best guide the search. Others only observe, and are returned if they declare one of the awaited states.
func Guesses(library []*packages.Package, best int, awaited []string) (sidecars []string) {
	var taken []string
	for _, s := range inTurns(ranked(library)) {
		name := cmp.Or(s.name(), strings.TrimPrefix(s.Place, "watch "))
		if slices.Contains(taken, name) { // to rename both would make a name depend on the other suggestions
			continue
		}
		if taken = append(taken, name); len(taken) > best {
			s.Dropped = "only a scenario waits for it"
		}
		declares := regexp.MustCompile(`^` + regexp.QuoteMeta(name) + `($|[^\pL\pN_])`) // also the items of a group
		if s.Dropped == "" || slices.ContainsFunc(awaited, declares.MatchString) {
			sidecars = append(sidecars, Sidecar([]Suggestion{s}))
		}
	}
	return sidecars
}
