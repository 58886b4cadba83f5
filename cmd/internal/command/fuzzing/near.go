package fuzzing

import (
	"context"
	"errors"
	"fmt"

	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/target"
)

// notNear are the flags that have no meaning with -near, each with what to do instead.
var notNear = [][2]string{
	{"-goal", "leave out one of them"},
	{"-guided", "leave out one of them"},
	{"-x steer", "leave out one of them"},
	{"-x feedback", "leave out one of them"},
	{"-x without", "leave out one of them"},
	{"-set", "write a line in the scenario: set NAME = VALUE"},
	{"-date", "write a line in the scenario: date YYYY-MM-DD"},
}

func (s *Search) checkNear() error {
	if s.Near == "" && s.Given["-near"] {
		return errors.New("-near: no file (name a scenario)")
	}
	for _, flag := range notNear {
		if s.Near != "" && s.Given[flag[0]] {
			return fmt.Errorf("%s has no effect with -near, which only edits its scenario (%s)", flag[0], flag[1])
		}
	}
	return nil
}

// openTarget returns the target of the search.
func (s *Search) openTarget(ctx context.Context) (*target.Target, error) {
	if s.Near == "" {
		return s.Source.Open(ctx, s.Spec)
	}
	f, err := judge.ReadScenario(s.Near)
	if err != nil {
		return nil, err
	}
	return s.Source.OpenNear(ctx, s.Spec, f)
}
