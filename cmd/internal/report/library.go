package report

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/explanation"
	"github.com/ijongo/ijongo/cmd/internal/report/story"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The search of a library prints a failure once, and little else, so that all of its output fits on a screen.

// The height of the diagram in the report of a failure, in lines.
const (
	diagramHeight = 16
	leastHeight   = 8
)

// drawEvents adds the diagram of a failing run. The screen has room for one line of progress above the report, and
// each further line shortens the diagram.
func (o *Search) drawEvents(d *doc.Document, f *campaign.Failure) {
	extraLines := max(o.ProgressLines-1, 0)
	height := max(diagramHeight-extraLines, leastHeight)
	explanation.DrawEvents(d, f.Records, f.Timeline, height, eventNumber)
	d.Gap()
}

// nodesFailure reports the failure of a harness of nodes. Its diagram has the steps of its scenario.
func (o *Search) nodesFailure(d *doc.Document, f *campaign.Failure, s *scenario.Scenario) {
	d.Line("--- FAIL: %s: %s", o.Target.Name, explanation.NodesTitle(f.Key, f.Text))
	d.Quote(inputMessage(f.Key, f.Text, o.Sources))
	d.Gap()
	d.Sources = o.Sources
	o.addDoubts(d, f)
	o.drawEvents(d, f)
	waits, _ := symptomOf(f).Waits(f.Records)
	d.Fields("waits", waits[:min(len(waits), reportedWaits)]...)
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

// foundIn returns the number of the failing run as the end of a line, since the screen has no room for another line.
func foundIn(f *campaign.Failure) doc.Phrase {
	return doc.If(f.FoundIn.Run > 0, ", found in %s", f.FoundIn.String())
}

// triggeredSteps returns the steps to print in full below the diagram, which cuts long triggers short. It returns
// nothing if s has no trigger, all steps if s is short, and otherwise the last steps that have a trigger.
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

// eventNumber formats the number of an event for the left margin of a diagram. A negative number leaves it blank.
func eventNumber(event int) string {
	if event < 0 {
		return "        "
	}
	return fmt.Sprintf("%6d  ", event)
}

// inputMessage returns the text of a failure without its key, which the title has shown. It shortens the paths in
// a stack.
func inputMessage(key, text string, sources *source.Finder) string {
	text = explanation.WithoutKey(key, text)
	if len(crash.Frames(text)) > 0 || strings.HasPrefix(key, wire.NodeDeadlockCheck) || strings.HasPrefix(key, wire.NodeHangCheck) {
		return sources.Abbreviate(text)
	}
	return text
}

// NameEvents makes a timeline without records readable. It merges the line that begins an event with the next line, if that
// line says what the event did, as in "5 deliver  1->0 Vote Term:2". Any other event shows its nonzero arguments.
func NameEvents(timeline []string) (lines []string) {
	s := story.ReadAll(timeline)
	merged := -1 // the index of the last line that was merged into its event
	for i, line := range timeline {
		if i == merged {
			continue
		}
		row := s.Rows[i]
		if row.Kind != story.Begin {
			lines = append(lines, line)
			continue
		}
		kind, arguments := s.Event(row.Event)
		detail := arguments
		if i+1 < len(timeline) && describesEvent(s.Rows[i+1]) {
			merged = i + 1
			detail = strings.TrimSpace(timeline[merged])
			if s.Rows[merged].Text == kind { // a line such as "node 1 tick" says too little by itself
				detail += " " + arguments
			}
		}
		lines = append(lines, strings.TrimRight(fmt.Sprintf("%4d %s  %s", row.Event, kind, detail), " "))
	}
	return lines
}

// describesEvent reports whether a row says what its event does, as opposed to a consequence of the event.
func describesEvent(r story.Row) bool {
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
	// An early failure may end the search before it injects a fault at any state, so a note on that would mislead.
	// Only runs that have differed from their replays are still worth a note.
	if engine.OfSearch(r.Steering).Strikes && r.Steering.Differed == 0 {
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
