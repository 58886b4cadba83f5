package cause

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

// Stated returns what a scenario says that its failure needs, in the words of [Cause.String]: its line
// "cause", or else its faults. It returns "" for a run that has not been shrunk, most of whose steps are needless.
func Stated(s *scenario.Scenario) string {
	if s.Cause != "" || !engine.OfScenario(s).Servers || rules.Drawn(s) || ordered.Count(s.Steps, edit.Acts) > MostSteps {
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
	return strings.Join(moves, thenWords)
}

// NeedsLessThan reports whether c is known not to need a kind of move, a state or a setting that the stated
// cause needs. stated is in the words of [Cause.String]. A scenario that fails with less than before may be
// failing because of another bug.
func (c *Cause) NeedsLessThan(stated string) bool {
	has := needsIn(c.String())
	return c.Known() && slices.ContainsFunc(needsIn(stated), func(need string) bool { return !slices.Contains(has, need) })
}

// needsIn parses the words of a cause. It lists each kind of move, each kind again if it needs a state or a
// time, and the settings. It leaves out the names of states, because they change with the code.
func needsIn(text string) (needs []string) {
	moves, settings, ok := strings.Cut(text, withWords)
	if ok {
		needs = strings.Split(settings, ", ")
	}
	for move := range strings.SplitSeq(strings.TrimSuffix(moves, andNoFault), thenWords) {
		if move == "" || move == noFault {
			continue
		}
		kind, _, atState := strings.Cut(move, " when ")
		kind, timed := strings.CutSuffix(kind, atTimes)
		needs = append(needs, kind)
		if atState || timed {
			needs = append(needs, kind+atTimes)
		}
	}
	return needs
}
