//go:build go1.27

package refusal

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Mistake converts an error in the scenario s to a [wire.Mistake]. It adds the step and the part of the step at the
// error's position, which stay valid if the scenario is formatted differently. s is nil if it could not be parsed.
func Mistake(s *scenario.Scenario, e *scenario.Error) *wire.Mistake {
	m := &wire.Mistake{Line: e.Line, Col: e.Col, Text: e.Msg, Step: -1}
	if s == nil {
		return m
	}
	inHeader := slices.Index(s.Positions(), e.Pos)
	if inHeader >= 0 && e.Line > 0 {
		m.Part = 1 + inHeader
		return m
	}
	for i := 0; i < len(s.Steps) && s.Steps[i].Pos.Line <= e.Line; i++ {
		for part, pos := range s.Steps[i].Positions() {
			// Part 0 is the whole step, which is blamed unless a later part matches exactly.
			isStepOfLine := part == 0 && pos.Line == e.Line
			if pos == e.Pos || isStepOfLine {
				m.Step = i
				m.Part = part
			}
		}
	}
	return m
}
