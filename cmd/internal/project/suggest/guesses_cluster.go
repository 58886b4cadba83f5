package suggest

import (
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// mostGuesses keeps the states of a search few.
const mostGuesses = 8

// ClusterGuesses returns the best suggestions for loaded packages, unchecked and each as a sidecar,
// for [rewrite.Plan.WithClusterGuesses]. Steps and branches are left out: a search finds the rare
// functions by its runs. So are the fields of generic types, which cannot be watched.
func ClusterGuesses(loaded []*packages.Package) (sidecars []string) {
	all := slices.DeleteFunc(ranked(loaded), func(s Suggestion) bool {
		return s.class != ofState || s.field != nil && s.field.generic
	})
	for _, s := range ordered.Head(all, mostGuesses) {
		s.Module = "" // its package is loaded already
		sidecars = append(sidecars, Sidecar([]Suggestion{s}))
	}
	return sidecars
}
