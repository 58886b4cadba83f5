package report

import (
	"fmt"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/explanation"
	"github.com/ijongo/ijongo/internal/gobuild/source"
)

// engineOf returns the engine in whose style a failure is reported. Without a scenario, that is the one of bytes.
func engineOf(f *folder.Failure) engine.Engine { return engines.OfScenario(f.Parsed) }

// Failure returns the report of a failure as text.
func (o *Search) Failure(f *folder.Failure) string {
	return doc.Text(func(d *doc.Document) {
		e := engineOf(f)
		d.Line("--- FAIL: %s: %s", o.Target.Name, e.Title(outcomeOf(f)))
		for _, section := range e.Style().Failure {
			o.addSection(d, f, section)
		}
	})
}

// Finding returns the report of a failure without advice and commands, for the live view and the coverage page.
// Its first line says what went wrong, and the others are indented.
func Finding(f *folder.Failure, sources *source.Finder) string {
	return doc.Text(func(d *doc.Document) {
		e, o := engineOf(f), &Search{Sources: sources}
		d.Line("%s", doc.Words(e.Headline(outcomeOf(f))))
		for _, section := range e.Style().Finding {
			o.addSection(d, f, section)
		}
		d.Field("file", "%s, %s", near(fileOf(f)), f.Length())
	})
}

// addSection adds one section of the report of a failure. A section that has nothing to say adds nothing.
func (o *Search) addSection(d *doc.Document, f *folder.Failure, section engine.Section) {
	switch s := f.Parsed; section {
	case engine.Text:
		o.addMessage(d, f.Text)
	case engine.Stacks:
		o.addMessage(d, symptomOf(f).Message(reportedCalls))
	case engine.InputMessage:
		o.addInputMessage(d, f)
	case engine.Doubts:
		o.addDoubts(d, f)
	case engine.Events:
		if f.Events || s != nil {
			o.drawEvents(d, f)
		}
	case engine.Steps:
		d.Fields("steps", stepLines(f, s)...)
	case engine.Triggers:
		d.Fields("steps", triggeredSteps(s)...)
	case engine.Settings:
		if len(s.Set) > 0 {
			d.Field("settings", "%s", s.Set.String())
		}
	case engine.Waits:
		addWaits(d, f)
	case engine.Repeats:
		if text := explanation.Repeats(symptomOf(f), f.Records, f.Timeline); text != "" {
			d.Field("repeats", "%s", text)
		}
	case engine.Cause:
		if !o.cause(d, f) {
			noCause(d, f)
		}
	case engine.Needs:
		causeRemarks(d, f)
	case engine.Flaky:
		addFlakyRate(d, f)
	case engine.Remarks:
		o.remarks(d, f)
	case engine.InputSize:
		addInputSize(d, f)
	case engine.InputCommands:
		o.addInputCommands(d, f)
	case engine.TestCommands:
		o.addTestCommands(d, f)
	case engine.ScenarioCommands:
		o.addScenarioCommands(d, f)
	default:
		panic(fmt.Sprintf("the report of a failure has no section %d", section))
	}
}

func (o *Search) addMessage(d *doc.Document, text string) {
	d.Sources = o.Sources
	d.Quote(text)
	d.Gap()
}

func (o *Search) addInputMessage(d *doc.Document, f *folder.Failure) {
	if f.Parsed == nil && o.Target.Package.Simulated { // a cluster's check has a name that reads as good news without "violated:"
		d.Quote(f.Text)
	} else {
		d.Quote(inputMessage(f.Key, f.Text, o.Sources))
	}
	d.Gap()
	d.Sources = o.Sources
}

func addInputSize(d *doc.Document, f *folder.Failure) {
	what := "input"
	if f.Events {
		what = "schedule"
	}
	d.Field(what, "%s%s%s", f.Length(), doc.If(f.Found > f.Size, ", %d before shrinking", f.Found), foundIn(f))
}

func (o *Search) addInputCommands(d *doc.Document, f *folder.Failure) {
	file := fileOf(f)
	if !f.Events { // the report of a schedule needs the room, and has the file in two commands
		d.Field("file", "%s", near(file))
	}
	o.addTestCommand(d, f)
	d.Field("replay", "%s", commandOn("replay", file))
	if f.Events {
		d.Field("why", "%s", commandOn("explain", file))
	}
}

func (o *Search) addTestCommands(d *doc.Document, f *folder.Failure) {
	o.noteUnpublished(d)
	d.Field("scenario", "%s, %s%s%s", near(fileOf(f)), f.Length(), doc.If(f.Found > f.Size, " (%d before shrinking)", f.Found), foundIn(f))
	o.addTestCommand(d, f)
	d.Field("why", "%s", commandOn("explain", fileOf(f)))
}

func (o *Search) addScenarioCommands(d *doc.Document, f *folder.Failure) {
	o.scenarioRemarks(d, f, f.Parsed)
	d.Field("scenario", "%s, %s", near(f.ScenarioPath()), ScenarioSize(f.Parsed))
	if f.FoundIn.Run > 0 {
		d.Field("found", "in %s", f.FoundIn.String())
	}
	d.Field("why", "%s", commandOn("explain", f.ScenarioPath()))
	d.Field("then", "with the same file, replay prints the timeline, and confirm checks a fix")
}
