package seeds

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// A Result is what a search has run and found.
type Result struct {
	Trials   []*flake.Trial // one for each test
	Groups   []*flake.Trial // tests that ran together; their findings are in Trials
	Untested []string       // tests that had not run when the time was up
	Unbuilt  []string       // packages that were not built when the time was up
	Neighbor bool           // the replayed seed has passed, and these are the seeds after it
}

// Flakes returns the findings of all tests.
func (r *Result) Flakes() (list []*flake.Flake) {
	for _, t := range r.Trials {
		list = append(list, t.Flakes...)
	}
	return list
}

// Add adds the findings of other trials, except those that the gate considers equal to a finding of r.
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

// Undecided returns the findings that show neither a pass nor a failure, unless the baseline has them.
func (r *Result) Undecided() []*flake.Flake {
	return slices.DeleteFunc(r.Flakes(), func(f *flake.Flake) bool { return f.Note != "" || !f.Inconclusive() })
}

// ExitCode returns the exit code of the verdict: 1 if a test is at fault, or else 2 if some tests have no
// verdict.
func (r *Result) ExitCode() int {
	a := verdict.Account{Runs: 1, Untested: len(r.Untested) + len(r.Unbuilt)} // to have no tests to run is no doubt
	for _, f := range r.Flakes() {
		switch {
		case f.Note != "":
		case f.Inconclusive():
			a.Unaccounted++
		default:
			a.Failures++
		}
	}
	return a.Verdict().ExitCode()
}
