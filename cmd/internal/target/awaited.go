package target

import (
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

// awaited returns the names of the states that scenarios wait for, so that the build can provide these states. It reads
// the target's own scenario, the scenarios in testdata, and the campaign's failures. It skips a scenario that cannot be
// read, because the command that runs the scenario reports that.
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
			if t.Package.Nodes && state.Kind != scenario.Code || t.mayLack(s, state) {
				names = append(names, state.Name)
			}
		}
	}
	return ordered.Distinct(names)
}

// mayLack reports whether the build of a cluster may lack a state of s unless it is asked for that state. That is so
// for states that ijongo has generated: places in changed code, and guessed annotations.
func (t *Target) mayLack(s *judge.Scenario, state scenario.State) bool {
	if state.Kind != scenario.Annotation || strings.HasPrefix(state.Name, probe.FuncPrefix) {
		return false
	}
	// The number in a name such as kv.open#2 depends on the change, so only a build with -changed can provide it.
	isNumberedPlace := revision.NumberedPlace(state.Name) != ""
	if isNumberedPlace {
		if t.Info.Changed == "" {
			return false
		}
		isFromSearchOfChange := s.Build.Changed != "" && strings.HasPrefix(s.Path, t.Dir)
		return s == t.Scenario || isFromSearchOfChange
	}
	isNamedPlace := revision.NamedPlace(state.Name) != "" // such as "kv.open: n++"

	// A scenario that has failed has no typo, so a name that no annotation declares may have been guessed.
	isReplay := t.Scenario != nil
	mayBeGuessed := isReplay && rules.RecordsFailure(s.Scenario)
	return isNamedPlace || mayBeGuessed
}
