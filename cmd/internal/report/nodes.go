package report

import (
	"fmt"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/explanation"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// nodesFailure reports the failure of a harness of nodes. Its diagram has the steps of its scenario.
func (o *Search) nodesFailure(d *doc.Document, f *folder.Failure, s *scenario.Scenario) {
	d.Line("--- FAIL: %s: %s", o.Target.Name, explanation.NodesTitle(f.Key, f.Text))
	d.Quote(inputMessage(f.Key, f.Text, o.Sources))
	d.Gap()
	d.Sources = o.Sources
	o.addDoubts(d, f)
	o.drawEvents(d, f)
	addWaits(d, f)
	if text := explanation.Repeats(symptomOf(f), f.Records, f.Timeline); text != "" {
		d.Field("repeats", "%s", text)
	}
	d.Fields("steps", triggeredSteps(s)...)
	causeRemarks(d, f)
	if len(s.Set) > 0 {
		d.Field("settings", "%s", s.Set.String())
	}
	addFlakyRate(d, f)
	o.remarks(d, f)
	o.noteUnpublished(d)
	path := near(fileOf(f)) // shortened for printing
	d.Field("scenario", "%s, %s%s%s", path, f.Length(), doc.If(f.Found > f.Size, " (%d before shrinking)", f.Found), foundIn(f))
	o.addTestCommand(d, f)
	d.Field("why", "%s", commandOn("explain", fileOf(f)))
}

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
