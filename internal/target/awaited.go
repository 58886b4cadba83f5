package target

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/failure/repro"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// awaited returns the names of the states that scenarios wait for: the target's own scenario, those in
// testdata, and those of the campaign's failures. The commands that run a scenario report it if it cannot be read.
func (t *Target) awaited() (names []string) {
	if !t.Package.Nodes && !t.Package.Simulated {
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
			if t.Package.Nodes || t.mayLack(s, state) {
				names = append(names, state.Name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// mayLack reports whether the build of a cluster may have a state of s only if it is asked for it.
func (t *Target) mayLack(s *judge.Scenario, state scenario.State) bool {
	switch {
	case state.Kind != scenario.Annotation || strings.HasPrefix(state.Name, ijon.FuncPrefix):
		return false
	case revision.NumberedPlace(state.Name) != "":
		return t.Info.Changed != "" && (s == t.Scenario || s.Build.Changed != "" && strings.HasPrefix(s.Path, t.Dir))
	}
	mayBeGuessed := t.Scenario != nil && repro.RecordsFailure(s.Scenario)
	return mayBeGuessed || revision.NamedPlace(state.Name) != ""
}
