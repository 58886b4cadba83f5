//go:build go1.27

package rules

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file says which steps of a scenario have to have an effect.

// Drawn reports whether a scenario is still as a search drew it: a converted byte input or a drawn run that
// was never shrunk. Such a scenario has many steps that nobody meant to have an effect, so it can pass even
// if some steps have none.
func Drawn(s *scenario.Scenario) bool {
	if s.IsForNodes() {
		return s.Seeds == 0 && s.Run != 0
	}
	if s.Seeds > 0 || len(s.Machines) == 0 || len(s.Steps) == 0 {
		return false
	}
	last := s.Steps[len(s.Steps)-1]
	isWait := last.Verb == scenario.Wait && last.When == nil
	return s.Watch || isWait && last.Seed == 0
}

// TookAllSteps reports whether a run of s or of a variant has passed, and its steps have had their effects.
func TookAllSteps(s *scenario.Scenario, o wire.Outcome) bool {
	p := o.Played
	if o.Ending != wire.OK {
		return false
	}
	if p.Refused != nil || p.Missed != nil || len(Lost(s, p)) > 0 {
		return false
	}
	return mayIdle(s) || !slices.ContainsFunc(p.Idle, isFault)
}

// inBoth returns the elements of a whose steps are also in b.
func inBoth(a, b []wire.Idle) []wire.Idle {
	isInB := stepsOf(b)
	return slices.DeleteFunc(slices.Clone(a), func(i wire.Idle) bool { return !isInB[i.Step] })
}

// stepsOf returns the set of the indexes of some steps.
func stepsOf(idle []wire.Idle) map[int]bool {
	steps := make(map[int]bool, len(idle))
	for _, i := range idle {
		steps[i.Step] = true
	}
	return steps
}

// mayIdle reports whether a scenario can pass although some steps have no effect. In a failure of nodes, the
// harness marks the steps that must not be idle as lost. A scenario that has never failed may just be wrong.
func mayIdle(s *scenario.Scenario) bool {
	hasFailed := s.Seeds > 0 || endsProcess.MatchString(s.Expect) // such a run leaves no hash
	return s.IsForNodes() && hasFailed || Drawn(s)
}

// mayMiss reports whether a scenario can pass although a trigger does not come. Only an entry of the corpus of nodes
// can, because its pass does not say that a failure is fixed.
func mayMiss(s *scenario.Scenario) bool { return s.IsForNodes() && Drawn(s) && s.Expect == "" }

func isFault(i wire.Idle) bool { return !i.Repair }

// Lost returns the steps that have lacked a recorded effect in a run, if each run of s is asked for those.
func Lost(s *scenario.Scenario, p *wire.Played) []wire.Idle {
	if s.IsLoose() {
		return nil
	}
	return ordered.Filter(p.Idle, func(i wire.Idle) bool { return i.Lost })
}

// PosOf returns where a scenario has the mistake that a run of it has shown. It is zero if no line has it.
func PosOf(s *scenario.Scenario, m *wire.Mistake) scenario.Pos {
	switch {
	case m.Step >= 0:
		return s.Steps[m.Step].Positions()[m.Part]
	case m.Part > 0:
		return s.Positions()[m.Part-1]
	}
	return scenario.Pos{}
}

// RecordsFailure reports whether a scenario is known to have failed as it expects. If so, its names have no typos.
func RecordsFailure(s *scenario.Scenario) bool {
	return s.Expect != "" && (s.Seeds > 0 || s.Run != 0 || s.Digest != 0)
}
