package report

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/command/origin"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/explanation"
	"github.com/ijongo/ijongo/cmd/internal/report/story"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// What a report shows of a cluster's failure.
const (
	reportedCalls   = 8  // of each stack in its message
	reportedCallers = 1  // of each place of its cause
	reportedSteps   = 12 // the last ones
	reportedWaits   = 4  // the first ones
	firstLines      = 8  // of its message, before it is shrunk
)

// postedFailure reports a failure with all that it takes to repeat it elsewhere.
func (o *Search) postedFailure(d *doc.Document, f *folder.Failure, from origin.Origin) error {
	e := engineOf(f)
	title, message := e.Headline(outcomeOf(f)), e.Message(outcomeOf(f))
	d.Sources = o.Sources
	d.Heading(3, "%s", doc.Name(title))
	if from.Answer != "" {
		d.Line("It is **%s**: %s.", from.Answer, doc.Words(from.Why))
	}
	o.cause(d, f)
	d.Gap()
	d.Quote(message)
	o.remarks(d, f)
	causeRemarks(d, f)
	if len(f.Timeline) > 0 {
		d.Folded("What happens, in "+f.Length(), func() {
			if e.Style().Timeline == engine.Diagram {
				explanation.DrawEvents(d, f.Records, f.Timeline, doc.ScreenLines, eventNumber)
				return
			}
			explanation.Draw(d, story.Of(f.Records, f.Timeline).Brief(explanation.FirstRows, explanation.LastRows), func(int) string { return "" })
		})
	}
	return o.reproduction(d, f)
}

func headline(f *folder.Failure) string { return symptomOf(f).Headline() }

func symptomOf(f *folder.Failure) symptom.Symptom { return symptom.Of(outcomeOf(f)) }

func outcomeOf(f *folder.Failure) wire.Outcome {
	return wire.Outcome{Key: f.Key, Check: f.Check, Text: f.Text, Facts: f.Facts}
}

// mostInput is the longest input that a comment has, in bytes of its text.
const mostInput = 4000

func (o *Search) reproduction(d *doc.Document, f *folder.Failure) error {
	name := o.Target.Name + "/" + f.Name
	file, input := "testdata/scenarios/"+name+judge.ScenarioExt, f.Scenario
	if f.Scenario == "" {
		data, err := os.ReadFile(filepath.Join(f.Dir, "input.go-fuzz"))
		if err != nil || len(data) > mostInput {
			return err
		}
		file, input = "testdata/fuzz/"+name, string(data)
	}
	how := doc.Verbatim(quote.Shell("ijongo", "replay", file))
	if f.GoTestCount > 0 {
		how = o.withReplayFlags("go test", f)
	}
	where := o.Target.Package.ImportPath
	if dir := source.InRepository(o.Target.Package.Dir); dir != "" && dir != "." {
		where = dir
	}
	d.Line("To reproduce it, write this to %s in %s, and run %s there:", doc.Code(file), doc.Code(where), how)
	d.File("", input)
	return nil
}

// cause adds what experiments have confirmed, and reports whether they have.
func (o *Search) cause(d *doc.Document, f *folder.Failure) bool {
	if len(f.Diagnosis.Confirmed()) == 0 {
		return false
	}
	label := "cause"
	if d.Markdown {
		label = "Cause"
	}
	for _, c := range explanation.Causes(f.Diagnosis, o.Sources, reportedCallers) {
		d.Field(label, "%s", c.Sentence)
		for _, line := range c.Code {
			d.Field("", "    %s", line)
		}
		label = ""
	}
	return true
}

// noCause says what the last power cuts have lost, and why there is no cause, unless a remark does.
func noCause(d *doc.Document, f *folder.Failure) {
	losses, left := symptom.Losses(f.Records)
	label := "power"
	for _, r := range losses {
		d.Field(label, "%v", r)
		label = ""
	}
	if left > 0 {
		d.Field(label, "(and %s on power cuts in the timeline)", plural.Of(left, "more line"))
	}
	switch {
	case f.Diagnosis == nil:
	case f.Diagnosis.Unfinished:
		d.Field("cause", "not known: -shrink or -time ran out (ijongo explain looks for it)")
	default:
		d.Field("cause", "no experiment has confirmed one; ijongo explain looks for suspects")
	}
}

// stepLines returns the settings of a scenario, and the last steps that act before the failure.
func stepLines(f *folder.Failure, s *scenario.Scenario) (lines []string) {
	played := stepsPlayed(f, s)
	for i, step := range s.Steps[:played] {
		if step.Verb != scenario.Wait || step.When != nil || step.Relative {
			lines = append(lines, step.String()+position(f, i))
		}
	}
	waits := played - len(lines)
	if n := len(lines) - reportedSteps; n > 1 {
		lines = slices.Replace(lines, 0, n, "("+plural.Of(n, "earlier step")+")")
	}
	if len(lines) == 0 {
		lines = []string{"none acts before the failure"}
	} else if rest := explanation.OtherSteps(waits, len(s.Steps)-played); rest != "" {
		lines = append(lines, rest)
	}
	for i := range s.Set {
		lines = slices.Insert(lines, i, fmt.Sprint("set ", s.Set[i:i+1]))
	}
	return lines
}

// stepsPlayed returns how many steps precede the first that is due after the run has ended.
func stepsPlayed(f *folder.Failure, s *scenario.Scenario) int {
	var end time.Duration
	for _, r := range f.Records {
		end = max(end, r.At)
	}
	late := slices.IndexFunc(s.Steps, func(step scenario.Step) bool { return !step.Relative && step.At > end })
	if late < 0 || end == 0 {
		return len(s.Steps)
	}
	return late
}

// position returns a comment with the file and line at which the trigger of a step has come, or "".
func position(f *folder.Failure, step int) string {
	for _, r := range f.Records {
		if r.Kind == wire.Injected && r.Step == step && r.Name != "" {
			return "  # " + r.Name
		}
	}
	return ""
}

// fileOf returns the file of a failure that a user handles.
func fileOf(f *folder.Failure) string {
	return cmp.Or(f.ScenarioPath(), filepath.Join(f.Dir, "input"))
}

// ScenarioSize says how long a scenario is, and how reliably it fails.
func ScenarioSize(s *scenario.Scenario) string {
	text := plural.Of(len(s.Steps), "step")
	if s.Seeds > 0 {
		text += fmt.Sprintf(" (fails with %d of %s)", s.Fails, plural.Of(s.Seeds, "other seed"))
	}
	return text
}

// remark qualifies the report of a failure.
func remark(d *doc.Document, label, text string) { d.Field(label, "%s", doc.Name(text)) }

func addWaits(d *doc.Document, f *folder.Failure) {
	waits, _ := symptomOf(f).Waits(f.Records)
	d.Fields("waits", ordered.Head(waits, reportedWaits)...)
}

func addFlakyRate(d *doc.Document, f *folder.Failure) {
	if f.Flaky() {
		d.Field("flaky", "fails in %s runs", f.Rate())
	}
}

func (o *Search) remarks(d *doc.Document, f *folder.Failure) {
	if f.Edit != "" {
		remark(d, "edit", f.Edit)
	}
	if f.Unconfirmed {
		remark(d, "note", "not confirmed: it failed once, and the search ended (the next search confirms it)")
	}
	if f.Unfinished {
		why := "shrinking has not finished; to go on: "
		if o.Unshrunk {
			why = "shrinking is off; to shrink it: "
		}
		remark(d, "note", why+Command("minimize", PathArg(fileOf(f))))
	}
	if f.FirstMessage != "" {
		remark(d, "changed", "before shrinking, the message was: "+f.FirstMessage)
	}
	if i := slices.IndexFunc(f.Records, isKnown); i >= 0 {
		known, _, _ := strings.Cut(symptom.Bare(f.Records[i]), "\n")
		remark(d, "note", "it may follow from a known failure earlier in its run: "+known)
	}
	if kinds := optionalFaults(f); len(kinds) > 0 {
		remark(d, "note", fmt.Sprintf("the default faults include %s (if the system need not survive that, write c.Faults = cluster.DefaultFaults &^ cluster.%s)",
			strings.Join(kinds, " and "), strings.Join(kinds, " &^ cluster.")))
	}
}

// causeRemarks says what a failure needs, and names other failures that need the same.
func causeRemarks(d *doc.Document, f *folder.Failure) {
	if f.Cause != nil {
		remark(d, "needs", f.Cause.Text)
	}
	for _, note := range f.Notes {
		remark(d, "note", note)
	}
	if f.Foreign != "" {
		remark(d, "note", fmt.Sprintf("it needs the faults of a known scenario, but the known scenario never does this: %s (if it is the same bug, add %s)",
			f.Foreign, quote.Shell("-known", PathArg(f.ScenarioPath()))))
	}
}

func (o *Search) scenarioRemarks(d *doc.Document, f *folder.Failure, s *scenario.Scenario) {
	o.noteUnpublished(d)
	if !f.Unfinished && f.Diagnosis != nil && len(f.Diagnosis.Needless) > 0 {
		remark(d, "note", "this run does not need every step; they make the failure likelier with other seeds")
	}
	if s.Seeds > 0 && s.Fails == 0 && f.Found > f.Size {
		remark(d, "note", "it rests on one seed; the input before shrinking may fail more reliably: "+near(f.Dir, "original"))
	}
}

func (o *Search) noteUnpublished(d *doc.Document) {
	if o.Unpublished {
		remark(d, "note", "it is not written to testdata/scenarios, where -known would take it for a known bug; to accept it, copy it there")
	}
}

// isKnown reports whether a record is a failure that its run has gone past.
func isKnown(r wire.Record) bool { return r.Kind == wire.Said && r.Name == "" }

// optionalFaults returns the kinds of fault in a failure's scenario that its harness has not
// named, and that a correct system may not be built for. One that is not shrunk has many that it does not need.
func optionalFaults(f *folder.Failure) (kinds []string) {
	s := f.Parsed
	if !f.DefaultFaults || f.Unfinished || s == nil {
		return nil
	}
	for _, k := range []struct {
		verb scenario.Verb
		name string
	}{{scenario.Stop, "Stop"}, {scenario.Join, "Join"}} {
		if slices.ContainsFunc(s.Steps, func(step scenario.Step) bool { return step.Verb == k.verb }) {
			kinds = append(kinds, k.name)
		}
	}
	return kinds
}

// foundIn returns the number of the failing run as the end of a line, since the screen has no room for another line.
func foundIn(f *folder.Failure) doc.Phrase {
	return doc.If(f.FoundIn.Run > 0, ", found in %s", f.FoundIn.String())
}
