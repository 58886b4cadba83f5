package report

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/source"
	"github.com/ijongo/ijongo/internal/report/doc"
	"github.com/ijongo/ijongo/internal/report/explanation"
	"github.com/ijongo/ijongo/runtime/fuzz/crash"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/story"
)

// The search of a library prints a failure once, and little else, so that all of its output fits on a screen.

// The height of the diagram in the report of a failure, in lines.
const (
	diagramHeight = 16
	leastHeight   = 8
	freeProgress  = 1 // each further line of progress in a log shortens the diagram
)

// drawEvents adds the diagram of a failing schedule.
func (o *Search) drawEvents(d *doc.Document, f *campaign.Failure) {
	height := max(diagramHeight-max(o.ProgressLines-freeProgress, 0), leastHeight)
	explanation.DrawEvents(d, f.Timeline, height, eventNumber)
	d.Gap()
}

// nodesFailure reports the failure of a harness of nodes. Its diagram has the steps of its scenario.
func (o *Search) nodesFailure(d *doc.Document, f *campaign.Failure, s *scenario.Scenario) {
	d.Line("--- FAIL: %s: %s", o.Target.Name, explanation.NodesTitle(f.Key, f.Text))
	d.Quote(inputMessage(f.Key, f.Text, o.Sources))
	d.Gap()
	d.Sources = o.Sources
	o.drawEvents(d, f)
	d.Fields("steps", triggeredSteps(s)...)
	if len(s.Set) > 0 {
		d.Field("settings", "%s", s.Set.String())
	}
	flakiness(d, f)
	o.remarks(d, f)
	o.unpublished(d)
	d.Field("scenario", "%s, %s%s", near(fileOf(f)), f.Length(), doc.If(f.Found > f.Size, " (%d before shrinking)", f.Found))
	o.regression(d, f)
	d.Field("why", "%s", commandOn("explain", fileOf(f)))
}

// triggeredSteps returns the steps of a short scenario with triggers, because the diagram cuts long lines. Of a longer
// scenario it returns the last steps that have a trigger.
func triggeredSteps(s *scenario.Scenario) (lines []string) {
	if len(s.States()) == 0 {
		return nil
	}
	for i, step := range s.Steps {
		if step.When != nil || len(s.Steps) <= reportedSteps {
			lines = append(lines, fmt.Sprintf("%2d  %v", i, step))
		}
	}
	return lines[max(len(lines)-reportedSteps, 0):]
}

// eventNumber is the margin of a diagram.
func eventNumber(event int) string {
	if event < 0 {
		return "        "
	}
	return fmt.Sprintf("%6d  ", event)
}

// inputMessage returns the text of a failure for the place below its key. A text with a stack gets short paths.
func inputMessage(key, text string, sources *source.Finder) string {
	text = explanation.WithoutKey(key, text)
	if len(crash.Frames(text)) > 0 {
		return sources.Abbreviate(text)
	}
	return text
}

// NameEvents returns a library's timeline for people. In the place of its bytes, an event has the line that
// says what it did, as in "5 deliver  1->0 Vote Term:2". Without such a line it has its nonzero arguments.
func NameEvents(timeline []string) (lines []string) {
	s := story.ReadAll(timeline)
	if s.HasSteps() {
		return timeline
	}
	for i := 0; i < len(timeline); i++ {
		row := s.Rows[i]
		if row.Kind != story.Begin {
			lines = append(lines, timeline[i])
			continue
		}
		kind, what := s.Event(row.Event)
		if i+1 < len(timeline) && isDeed(s.Rows[i+1]) {
			i++
			if s.Rows[i].Text != kind { // "node 1 tick" still needs the arguments
				what = ""
			}
			what = strings.TrimSpace(timeline[i]) + " " + what
		}
		lines = append(lines, strings.TrimRight(fmt.Sprintf("%4d %s  %s", row.Event, kind, what), " "))
	}
	return lines
}

// isDeed reports whether a row says what its event does, and not what follows from that.
func isDeed(r story.Row) bool {
	return r.Kind == story.Message || r.Kind == story.Lost || r.Kind == story.Act || r.Kind == story.Note
}

// Shrinking says why the report of a library's failure has to wait.
func (o *Search) Shrinking(f *campaign.Failure) {
	if f.Shrinks() && !f.Final() && !o.Unshrunk {
		o.logf("a run fails; shrinking its %s", f.Length())
	}
}

// FailureNotes is [Search.Notes] for a library that has failed. It leaves the notes on coverage to ijongo status.
func (o *Search) FailureNotes(r campaign.Result) {
	r.Muted = nil
	r.Forgotten = nil
	if r.Steering.OfNodes() && r.Steering.Differed == 0 { // the failure may have come before the first strike
		r.Steering = nil
	}
	o.Notes(&r)
}

// AccountCommand returns the last line of a library's failures: the command that shows what the search has tested.
func (o *Search) AccountCommand(r *campaign.Result) string {
	command := Command("status", "-account", PathArg(o.Target.Dir))
	if r.Account == nil { // afl-fuzz keeps none
		command = Command("status", PathArg(o.Target.Dir))
	}
	return doc.Text(func(d *doc.Document) { d.Field("account", "%s", doc.Verbatim(command)) })
}
