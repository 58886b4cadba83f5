package report

import (
	"fmt"

	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// triggeredSteps returns the steps to print in full below the diagram, which may fold some of them. It returns
// nothing if s has no trigger, all steps if s is short, and otherwise the last steps that have a trigger.
func triggeredSteps(s *scenario.Scenario) (lines []string) {
	if len(s.States()) == 0 {
		return nil
	}
	for i, step := range s.Steps {
		if step.When != nil || len(s.Steps) <= reportedSteps {
			lines = append(lines, fmt.Sprintf("%2d  %v%s", i, step, doc.If(step.Rejected, ", %s", s.Rejection())))
		}
	}
	return lines[max(len(lines)-reportedSteps, 0):]
}
