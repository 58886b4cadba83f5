package repro

import (
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Drawn reports whether a scenario is still as a search drew it: a converted byte input or a drawn run that
// was never shrunk. Such a scenario has many steps that nobody meant to have an effect, so it can pass even
// if some steps have none.
func Drawn(s *scenario.Scenario) bool {
	if s.OfNodes {
		return s.Seeds == 0 && s.Run != 0
	}
	if s.Seeds > 0 || len(s.Machines) == 0 || len(s.Steps) == 0 {
		return false
	}
	last := s.Steps[len(s.Steps)-1]
	return s.Watch || isWait(last) && last.Seed == 0
}

// Expected reports whether a run has the failure that a scenario expects. A scenario that names no failure
// expects any.
func Expected(s *scenario.Scenario, o wire.Outcome) bool {
	return o.Fault != wire.OK && (strings.Contains(o.Key, s.Expect) || strings.Contains(o.Text, s.Expect) || strings.Contains(o.FormerText(), s.Expect))
}

// linePosition matches the end of the key of a library's panic.
var linePosition = regexp.MustCompile(` \(\S+\.go:[0-9]+\)$`)

// Expectation returns what a scenario says of a failure with a key. For nodes it leaves out the line of a panic,
// which moves with any edit above it.
func Expectation(s *scenario.Scenario, key string) string {
	if s.OfNodes {
		return linePosition.ReplaceAllString(key, "")
	}
	return key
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
