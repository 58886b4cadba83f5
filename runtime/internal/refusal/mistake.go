//go:build go1.26

package refusal

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Mistake returns an error in s with its step. s is nil if it could not be parsed.
func Mistake(s *scenario.Scenario, e *scenario.Error) *wire.Mistake {
	m := &wire.Mistake{Line: e.Line, Col: e.Col, Text: e.Msg, Step: -1}
	if s == nil {
		return m
	}
	if i := slices.Index(s.Positions(), e.Pos); i >= 0 && e.Line > 0 {
		m.Part = 1 + i
		return m
	}
	for i := 0; i < len(s.Steps) && s.Steps[i].Pos.Line <= e.Line; i++ {
		for part, pos := range s.Steps[i].Positions() {
			if pos == e.Pos || part == 0 && pos.Line == e.Line {
				m.Step, m.Part = i, part
			}
		}
	}
	return m
}
