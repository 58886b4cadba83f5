package explanation

import (
	"fmt"
	"math"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func (r sections) failure(d *doc.Document) {
	d.Line("%s: %s", r.Test, r.headline())
	d.Quote(r.Engine.WithoutTitle(r.Key, r.Message()))
}

// headline returns the title of the failure.
func (r sections) headline() string { return r.Engine.Title(r.Outcome()) }

// briefFailure has the message without what the headline says, and with the source at the top of its first stack.
func (r sections) briefFailure(d *doc.Document) {
	d.Line("%s: %.300s", r.Test, r.headline())
	s := r.Symptom()
	detail := r.Engine.WithoutTitle(r.Key, s.Detail())
	d.Code(doc.AtMost(6+3*d.Detail, r.withSource(symptom.Lines(detail, 3+d.Detail)))...)
	r.keepChain(d)
	for _, l := range s.Circumstances(2 + d.Detail/2) {
		d.Code(doc.F("%.300s", l.Text))
	}
}

// unfinished precedes all results, so that a full screen still has it.
func (r sections) unfinished(d *doc.Document) {
	for _, sentence := range r.Unfinished.Sentences() {
		d.Line("%s", sentence)
		d.Uncut()
	}
}

// keepChain keeps the lines of the message whole if they say who waits for whom.
func (r sections) keepChain(d *doc.Document) {
	if r.Symptom().Chained {
		d.Uncut()
	}
}

func (r sections) withSource(message []symptom.Line) (lines []doc.Phrase) {
	sourced := false
	chained := r.Symptom().Chained
	for _, l := range message {
		line := doc.F("%.300s", l.Text)
		if chained {
			line = doc.F("%s", l.Text)
		}
		lines = append(lines, line)
		if l.Pos != "" && !sourced {
			lines, sourced = append(lines, sourceLine(r.Sources, l.Pos, "      ")...), true
		}
	}
	return lines
}

// title names the symptom of a cluster, and the function in which its cause is.
func (r sections) title(d *doc.Document) {
	title := r.Test + ": " + r.headline()
	if slices.Contains(r.Engine.Style().BugReport, engine.SymptomTitle) {
		title = capital(r.Headline()) + r.occasion()
	}
	d.Heading(1, "%s", doc.Words(title))
}

// occasions has how a title ends, by the kind of the first cause.
var occasions = map[experiment.Kind]string{
	experiment.Error: ", after an I/O error in %s", experiment.Loss: ", after a power cut that follows %s",
	experiment.Delay: ", after a delay in %s", experiment.Crash: ", after a crash in %s",
}

func (r sections) occasion() string {
	causes := r.Diagnosis.Confirmed()
	if len(causes) == 0 {
		return ""
	}
	places := causes[0].Places
	if occasions[causes[0].Kind] == "" || len(places[0].Stack) == 0 || len(places) > 1 && places[1].Role == places[0].Role { // none of several stands for all
		return ""
	}
	function := places[0].Callers()[0].Func
	if !windowStaysIn(causes[0], function) {
		return fmt.Sprintf(", after a %s that follows a statement of %s", causes[0].Kind, function)
	}
	return fmt.Sprintf(occasions[causes[0].Kind], function)
}

// windowStaysIn reports whether the window of a crash or a delay also closes in the function in which it opens.
// Otherwise the fault of the failing run may come when that function has returned.
func windowStaysIn(c experiment.Cause, function string) bool {
	if c.Kind != experiment.Crash && c.Kind != experiment.Delay {
		return true
	}
	last := c.Places[len(c.Places)-1]
	return last.Prevented() && slices.ContainsFunc(last.Stack, func(f wire.Frame) bool { return f.Func == function })
}

// reproduced introduces the failure to a reader who does not know ijongo.
func (r sections) reproduced(d *doc.Document) {
	style := r.Engine.Style()
	if slices.Contains(style.BugReport, engine.FailureHeading) {
		d.Heading(2, "Failure")
	}
	d.Line("[ijongo](https://github.com/ijongo/ijongo), %s, reproduces this failure:", style.Tool)
	d.Quote(r.Message())
	r.keepChain(d)
}

func (r sections) allWaits(d *doc.Document) { r.waitsWithin(d, math.MaxInt) }

func (r sections) waits(d *doc.Document) {
	most := r.Engine.MostWaits(d.Detail)
	if r.Symptom().Deadlocked != nil { // a part of a cycle explains nothing
		most = 10
	}
	r.waitsWithin(d, most)
}

// waitsWithin says who waits for whom, in at most so many lines.
func (r sections) waitsWithin(d *doc.Document, most int) {
	sentences, first := r.Symptom().Waits(r.Records)
	if len(sentences) == 0 {
		return
	}
	var lines []doc.Phrase
	for _, sentence := range sentences {
		lines = append(lines, doc.F("%s", sentence))
	}
	d.Line("Who waits for whom:")
	d.Code(doc.AtMost(most, slices.Insert(lines, 1, sourceLine(r.Sources, first, "  ")...))...)
	d.Uncut()
}
