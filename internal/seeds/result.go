package seeds

import (
	"slices"

	"github.com/ijongo/ijongo/flake"
)

// A Result is what a search has run and found.
type Result struct {
	Trials   []*flake.Trial // one for each test
	Groups   []*flake.Trial // tests that ran together; their findings are in Trials
	Untested []string       // tests that had not run when the time was up
	Unbuilt  []string       // packages that were not built then
	Neighbor bool           // the replayed seed has passed, and these are the seeds after it
}

// Flakes returns the findings of all tests.
func (r *Result) Flakes() (list []*flake.Flake) {
	for _, t := range r.Trials {
		list = append(list, t.Flakes...)
	}
	return list
}

// Add adds the findings of other trials, except those that the gate takes for the same as its own.
func (r *Result) Add(trials []*flake.Trial, g *Gate) {
	for _, other := range trials {
		i := slices.IndexFunc(r.Trials, func(t *flake.Trial) bool { return t.Name == other.Name && t.Binary.Package == other.Binary.Package })
		if i < 0 {
			r.Trials = append(r.Trials, other)
			continue
		}
		for _, f := range other.Flakes {
			if t := r.Trials[i]; !slices.ContainsFunc(t.Flakes, func(own *flake.Flake) bool { return g.Entry(own) == g.Entry(f) }) {
				t.Flakes = append(t.Flakes, f)
			}
		}
	}
}

// ExitCode returns 1 if a test is at fault, or else 2 if some have no verdict.
func (r *Result) ExitCode() int {
	failures := slices.DeleteFunc(r.Flakes(), func(f *flake.Flake) bool { return f.Note != "" })
	switch {
	case slices.ContainsFunc(failures, func(f *flake.Flake) bool { return !f.Inconclusive() }):
		return 1
	case len(failures)+len(r.Untested)+len(r.Unbuilt) > 0:
		return 2
	}
	return 0
}
