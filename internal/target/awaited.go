package target

import (
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/failure/judge"
)

// awaited returns the names of the states that scenarios of nodes wait for: the target's own scenario, those in
// testdata, and those of the campaign's failures. The commands that run a scenario report it if it cannot be read.
func (t *Target) awaited() (names []string) {
	if !t.Package.Nodes {
		return nil
	}
	all, _ := judge.Committed(t.Package.Dir, t.Name)
	if t.Scenario != nil {
		all = append(all, t.Scenario)
	}
	failures, _ := filepath.Glob(filepath.Join(quote.Glob(t.Dir), "failures", "*", "*"+judge.ScenarioExt)) // the pattern is valid
	for _, path := range failures {
		if s, err := judge.ReadScenario(path); err == nil {
			all = append(all, s)
		}
	}
	for _, s := range all {
		for _, state := range s.States() {
			names = append(names, state.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
