package explanation

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/story"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// steps lists the steps that act. If they are too many, it leaves out those that the failure does not need, and
// then the first ones.
func (r sections) steps(d *doc.Document) {
	if r.Scenario == nil {
		return
	}
	var needed, needless []int
	if r.Diagnosis != nil {
		needed, needless = r.Diagnosis.Needed, r.Diagnosis.Needless
	}
	steps, title := edit.Acting(r.Scenario), "Steps:"
	waits := len(r.Scenario.Steps) - len(steps)
	if all, most := len(steps), 3+d.Detail; all > most || len(needless) > 2 {
		steps = slices.DeleteFunc(steps, func(i int) bool { return slices.Contains(needless, i) && len(needed) > 0 })
		steps = steps[max(len(steps)-most, 0):]
		title = fmt.Sprintf("Steps, %d of %d (the last that may matter):", len(steps), len(r.Scenario.Steps))
		waits = 0 // the title counts them
	} else if all > 1 && len(needed) == all {
		title = "Steps, each of which the run needs to fail:"
	}
	if len(steps) == 0 {
		title = "The run has no step that acts."
	}
	d.Line("%s", title)
	for _, i := range steps {
		named := slices.Contains(needed, i) && len(r.Diagnosis.Controls) > 0 // controls call steps by their numbers
		d.Code(doc.F("%.160s", r.Scenario.Steps[i].String()).If(r.Scenario.Steps[i].Rejected, ", %s", r.Scenario.Rejection()).If(named, "  # step %d", i).If(slices.Contains(needless, i), "  # the run fails without it too"))
	}
	if waits > 0 && len(steps) > 0 {
		d.Quote(OtherSteps(waits, 0))
	}
}

// OtherSteps counts the steps that a list leaves out, so that the list adds up to the length of its scenario. It
// returns "" if there are none.
func OtherSteps(waits, late int) string {
	var parts []string
	if waits > 0 {
		parts = append(parts, plural.Of(waits, "step")+" of waiting")
	}
	if late > 0 {
		parts = append(parts, plural.Of(late, "step")+" after the failure")
	}
	return doc.If(len(parts) > 0, "(not listed: %s)", strings.Join(parts, ", ")).String()
}

func (r sections) study(d *doc.Document) {
	if len(r.Summary) > 0 {
		d.Heading(2, "With other seeds")
		d.List(r.Summary...)
	}
}

func (r sections) conclusion(d *doc.Document) { d.List(r.Conclusion()...) }

// What is drawn of a long story: the beginning of each event, and the end.
const FirstRows, LastRows = 8, 30

// Draw adds a sequence diagram, with a margin beside each event.
func Draw(d *doc.Document, told *story.Story, margin func(event int) string) {
	var b strings.Builder
	told.Write(&b, margin) // a strings.Builder takes all
	if b.Len() > 0 {
		d.Draw("%s", doc.Verbatim(b.String()))
	}
}

// margin is what stands beside an event: its number, and how many of the schedules fail that
// begin like this one.
func (r sections) margin(event int) string {
	isNumberAlone := len(r.Chances) == 0 && r.Engine.Style().Timeline == engine.Diagram
	switch {
	case isNumberAlone && event >= 0:
		return fmt.Sprintf("%5d  ", event)
	case isNumberAlone:
		return strings.Repeat(" ", 7)
	case event < 0 || len(r.Chances) == 0:
		return strings.Repeat(" ", 12)
	}
	return fmt.Sprintf("%5d %3d%%  ", event, 100*r.Chances[min(event+1, len(r.Chances)-1)]/r.Runs)
}

// diagram draws the run, with the chance of failure beside each event.
func (r sections) diagram(whole bool) doc.Report {
	return func(d *doc.Document) {
		// The waits for locks have a section, and a diagram would cut them short.
		records := slices.DeleteFunc(slices.Clone(r.Records), func(rec wire.Record) bool { return rec.Locked })
		switch isLong := r.Engine.Style().Timeline == engine.Lines; {
		case isLong && whole:
			Draw(d, story.Of(records, r.Timeline), r.margin)
		case isLong:
			Draw(d, story.Of(records, r.Timeline).Brief(FirstRows, LastRows), r.margin)
		case whole:
			DrawEvents(d, r.Records, r.Timeline, 0, r.margin)
		default:
			DrawEvents(d, r.Records, r.Timeline, longHeight, r.margin)
		}
		if len(r.Chances) > 0 {
			d.Line("")
			d.List(r.Odds()...)
		}
	}
}

// keyLines has the key lines of a cluster's timeline, or the diagram of bytes or nodes.
func (r sections) keyLines(d *doc.Document) {
	if !r.HasLines() {
		if len(story.Of(r.Records, r.Timeline).Rows) > 0 {
			d.Heading(2, "The lines that matter")
			DrawEvents(d, r.Records, r.Timeline, explain.KeyLines, r.margin)
			r.conclusion(d)
		}
		return
	}
	lines := slices.DeleteFunc(r.Lines(r.Evidence()), func(l explain.Line) bool { return !l.Key })
	if len(lines) == 0 {
		return
	}
	d.Heading(2, "The lines that matter")
	d.Line("These are chosen from %s. Times are simulated seconds, and the clients run on `harness`.", plural.Of(len(r.Timeline), "line"))
	if r.NearRun && slices.ContainsFunc(lines, func(l explain.Line) bool { return l.Kind == explain.FindingLine }) {
		d.Line("The times of findings are approximate.")
	}
	for _, l := range lines {
		l.Text, _, _ = strings.Cut(l.Text, "\n")
		d.Quote(l.String())
		if l.Locked {
			d.Uncut()
		}
	}
}
