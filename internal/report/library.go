package report

import (
	"fmt"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/report/doc"
	"github.com/ijongo/ijongo/internal/report/explanation"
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

// eventNumber is the margin of a diagram.
func eventNumber(event int) string {
	if event < 0 {
		return "        "
	}
	return fmt.Sprintf("%6d  ", event)
}

// Shrinking says why the report of a library's failure has to wait.
func (o *Search) Shrinking(f *campaign.Failure) {
	if f.Shrinks() && !o.Unshrunk {
		o.logf("a run fails; shrinking its %s", f.Length())
	}
}

// FailureNotes is [Search.Notes] for a library that has failed. It leaves the notes on coverage to ijongo status.
func (o *Search) FailureNotes(r campaign.Result) {
	r.Muted = nil
	r.Forgotten = nil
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
