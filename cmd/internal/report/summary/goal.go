package summary

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// This file has the rules of advice that are about goals.

func (s *search) settleOpenGoal() string { return s.adviseOn((*answer.Answer).IsOpen) }

func (s *search) reachMoreOfGoal() string {
	return s.adviseOn(func(*answer.Answer) bool { return true })
}

// adviseOn returns the advice of the first among some answers that has any.
func (s *search) adviseOn(selects func(*answer.Answer) bool) string {
	for i := range s.Answers {
		a := &s.Answers[i]
		if remedy, reason := a.Advice(); selects(a) && remedy != "" {
			return fmt.Sprintf("%s: %s (%s)", a.Title(), reason, remedy)
		}
	}
	return ""
}

func (s *search) fillHoles() string {
	for _, g := range s.tested.Goals {
		switch {
		case g.Name != s.Goal || len(g.Labels) == 0:
		case g.Late > 0 || s.Runs < fewRuns:
			return fmt.Sprintf("search longer: the goal %s has %s, and may still gain", g.Name, plural.Of(g.Wanted-g.Covered, "hole"))
		default:
			return fmt.Sprintf("add an operation or a setting that leads to %s, the nearest hole of the goal %s", g.Labels[0], g.Name)
		}
	}
	return ""
}

func (s *search) sharpenGoal() string {
	if slices.ContainsFunc(s.Answers, func(a answer.Answer) bool { return a.Answer == verdict.BreaksAsKnown }) {
		return fmt.Sprintf("fix the known failure that breaks the goal %s, and search again", s.Goal)
	}
	return fmt.Sprintf("the goal %s has held; if you still suspect it, give it a further stage or condition, or add a check of what you fear", s.Goal)
}
