package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

// State writes the line "cause", which is what -known accepts later.
func (Finder) State(s *scenario.Scenario, words string) { s.Cause = words }

// Stated returns the line "cause" of a scenario, or else its faults. It returns "" for a run that has not been shrunk,
// most of whose steps are needless.
func (Finder) Stated(s *scenario.Scenario) string {
	if s.Cause != "" || rules.Drawn(s) || ordered.Count(s.Steps, edit.Acts) > cause.MostSteps {
		return s.Cause
	}
	var moves []string
	for _, step := range s.Steps {
		if !edit.IsFault(step) || endsFault(step) {
			continue
		}
		m := moveOf(step)
		if edit.Triggered(step) {
			m.When = stateOf(step)
		}
		moves = append(moves, m.String())
	}
	return strings.Join(moves, cause.ThenWords)
}
