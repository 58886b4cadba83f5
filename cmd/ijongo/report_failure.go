package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/failure/explain"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file is the report of one failure that a search has found.

// What a report shows of a cluster's failure.
const (
	reportedCalls   = 8  // of each stack in its message
	reportedCallers = 1  // of each place of its cause
	reportedSteps   = 12 // the last ones
	reportedWaits   = 4  // the first ones
	firstLines      = 8  // of its message, before it is shrunk
)

func (o *reporter) suspected(f *campaign.Failure) {
	text := reason(f)
	if f.Oracle != "" && strings.HasPrefix(text, f.Oracle) { // alone, the name of a check reads as good news
		text = "violated: " + text
	}
	o.target.Logf("a run fails: %s; confirming %s", quote.Line(o.sources.Localize(text)), near(f.Dir))
}

// reason says in one line why a run has failed.
func reason(f *campaign.Failure) string {
	if f.Oracle == wire.ExitCheck && f.State != "" { // the text begins with the exit code, and the key has its cause
		return f.Key
	}
	return strings.TrimPrefix(cmp.Or(campaign.Message(f.Key, f.Text), f.Key), "panic: ijon: ")
}

// failed reports a failure as soon as it is confirmed. That of a cluster takes minutes to shrink, so it comes with
// its message and its scenario.
func (o *reporter) failed(f *campaign.Failure) {
	if o.json {
		o.failure("found", f)
	}
	what := "failure"
	if f.Fault == wire.Violated {
		what = "violated"
	}
	then := ""
	if f.Shrinks() && !o.unshrunk && f.Cause == nil { // a further cause is known only after shrinking
		then = "; shrinking " + plural.Of(f.Size, strings.TrimSuffix(f.Unit(), "s"))
	}
	o.target.Logf("%s: %s (fails again in %s runs)%s", what, quote.Line(f.Key), f.Rate(), then)
	if then != "" && f.Scenario != "" && !o.json {
		lines := symptom.Message(strings.TrimPrefix(f.Text, "violated: "+f.Key+"\n"), reportedCalls)
		text := symptom.Headline(f.Key, f.Oracle, f.Text) + "\n" + symptom.Text(lines[:min(len(lines), firstLines)])
		fmt.Fprintf(o.stderr, "%s\n    you can replay its scenario while it is being shrunk: %s\n", o.sources.Localize(indent(text)), near(f.ScenarioPath()))
	}
}

func (o *reporter) minimized(f *campaign.Failure) {
	switch {
	case o.json:
		o.show(f)
	case f.SymptomOf != "":
		o.target.Logf("%s is another symptom of %s: %s", quote.Line(f.Key), f.SymptomOf, near(f.Dir))
	case o.atOnce:
		o.printed[f.Name] = f
		o.show(f)
	}
}

// failure reports a failure as JSON: as "found" first, and as "failure" when it has
// been minimised.
func (o *reporter) failure(kind string, f *campaign.Failure) {
	o.line(kind, struct {
		*campaign.Failure
		Text, File, GoFile     string
		Scenario, ScenarioFile string `json:",omitempty"`
	}{f, f.Text, filepath.Join(f.Dir, "input"), f.GoFile, f.Scenario, f.ScenarioPath()})
}

// show prints the report of a failure.
func (o *reporter) show(f *campaign.Failure) {
	if o.json {
		o.failure("failure", f)
	} else if s, err := scenario.Parse([]byte(f.Scenario)); err == nil { // or there is none
		o.showScenario(f, s)
	} else {
		o.showInput(f)
	}
}

// showInput is show for a failure that is known by its bytes.
func (o *reporter) showInput(f *campaign.Failure) {
	file := filepath.Join(f.Dir, "input")
	fmt.Fprintf(o.stdout, "--- FAIL: %s: %s\n%s\n\n", o.target.Name, quote.Line(f.Key), indent(f.Text))
	what := "input"
	if f.Events {
		what = "schedule"
	}
	o.field(what, fmt.Sprintf("%s, %d before shrinking", f.Length(), f.Found))
	o.remark(slices.Concat(flakiness(f), remarks(f)))
	o.field("file", near(file))
	if f.GoFile != "" && o.plain(f) {
		o.field("go test", goTest(o.target.Package.Dir)+" "+quote.Shell("-run="+o.target.Name+"/"+f.Name))
	}
	o.field("replay", selfCommand("replay", pathArg(file)))
	if f.Events {
		o.field("why", selfCommand("explain", pathArg(file)))
	}
}

// showScenario is show for the failure of a cluster: what went wrong, the steps, the cause, and what to do next.
func (o *reporter) showScenario(f *campaign.Failure, s *scenario.Scenario) {
	message := symptom.Text(symptom.Message(f.Text, reportedCalls))
	fmt.Fprintf(o.stdout, "--- FAIL: %s: %s\n%s\n\n", o.target.Name, quote.Line(symptom.Headline(f.Key, f.Oracle, f.Text)), o.sources.Localize(indent(message)))
	o.field("steps", stepLines(f, s)...)
	o.field("waits", waitLines(f)...)
	if confirmed := f.Diagnosis.Confirmed(); len(confirmed) > 0 {
		o.field("cause", explain.CauseLines(f.Diagnosis, o.sources, reportedCallers)...)
	} else {
		o.field("power", powerLines(f)...)
		o.field("cause", noCause(f)...)
	}
	o.remark(slices.Concat(causeRemarks(f), flakiness(f), remarks(f), o.scenarioRemarks(f, s)))
	file := f.ScenarioPath()
	o.field("scenario", near(file)+", "+summary(s))
	o.field("why", selfCommand("explain", pathArg(file)))
	o.field("then", "with the same file, replay prints the timeline, and confirm checks a fix")
}

// field prints some lines of a report beside their label.
func (o *reporter) field(label string, lines ...string) {
	for label += ":"; len(lines) > 0; lines, label = lines[1:], "" {
		fmt.Fprintf(o.stdout, "    %-9s %s\n", label, o.sources.Localize(lines[0]))
	}
}

// waitLines says who waits for whom, unless the message does.
func waitLines(f *campaign.Failure) (lines []string) {
	waits := symptom.Waits(f.Records, f.Text)
	for _, sentence := range waits[:min(len(waits), reportedWaits)] {
		lines = append(lines, quote.Line(sentence))
	}
	return lines
}

// noCause says why a report has no cause, unless a remark does.
func noCause(f *campaign.Failure) []string {
	switch {
	case f.Diagnosis == nil:
		return nil
	case f.Diagnosis.Unfinished:
		return []string{"not known: -shrink or -time ran out (ijongo explain looks for it)"}
	}
	return []string{"no experiment has confirmed one; the command after \"why\" shows the suspects"}
}

// stepLines returns the settings of a scenario, and the last steps that act before the failure.
func stepLines(f *campaign.Failure, s *scenario.Scenario) (lines []string) {
	for i, step := range s.Steps[:stepsPlayed(f, s)] {
		if step.Verb != scenario.Wait || step.When != nil || step.Relative {
			lines = append(lines, quote.Line(step.String())+position(f, i))
		}
	}
	if n := len(lines) - reportedSteps; n > 1 {
		lines = slices.Replace(lines, 0, n, "("+plural.Of(n, "earlier step")+")")
	}
	if len(lines) == 0 {
		lines = []string{"none acts before the failure"}
	}
	for i := range s.Set {
		lines = slices.Insert(lines, i, quote.Line(fmt.Sprint("set ", s.Set[i:i+1])))
	}
	return lines
}

// stepsPlayed returns how many steps precede the first that is due after the run has ended.
func stepsPlayed(f *campaign.Failure, s *scenario.Scenario) int {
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
func position(f *campaign.Failure, step int) string {
	for _, r := range f.Records {
		if r.Kind == wire.Injected && r.Step == step && r.Name != "" {
			return "  # " + quote.Line(r.Name)
		}
	}
	return ""
}

// powerLines returns what the last power cuts have lost.
func powerLines(f *campaign.Failure) (lines []string) {
	losses, left := repro.Losses(f.Records)
	for _, r := range losses {
		lines = append(lines, quote.Line(r.String()))
	}
	if left > 0 {
		lines = append(lines, fmt.Sprintf("(and %s on power cuts in the timeline)", plural.Of(left, "more line")))
	}
	return lines
}

// A remark qualifies the report of a failure.
type remark struct{ label, text string }

func (o *reporter) remark(list []remark) {
	for _, r := range list {
		o.field(r.label, quote.Line(r.text))
	}
}

func flakiness(f *campaign.Failure) []remark {
	if !f.Flaky() {
		return nil
	}
	return []remark{{"flaky", fmt.Sprintf("fails in %s runs", f.Rate())}}
}

func (o *reporter) scenarioRemarks(f *campaign.Failure, s *scenario.Scenario) (list []remark) {
	if o.unpublished {
		list = append(list, remark{"note", "it is not written to testdata/scenarios, where -known would take it for a known bug; to accept it, copy it there"})
	}
	if !f.Unfinished && f.Diagnosis != nil && len(f.Diagnosis.Needless) > 0 {
		list = append(list, remark{"note", "this run does not need every step; they make the failure likelier with other seeds"})
	}
	if s.Seeds > 0 && s.Fails == 0 && f.Found > f.Size {
		list = append(list, remark{"note", "it rests on one seed; the input before shrinking may fail more reliably: " + near(filepath.Join(f.Dir, "original"))})
	}
	return list
}

// fileOf returns the file of a failure that a user handles.
func fileOf(f *campaign.Failure) string {
	return cmp.Or(f.ScenarioPath(), filepath.Join(f.Dir, "input"))
}

func remarks(f *campaign.Failure) (list []remark) {
	if f.Edit != "" {
		list = append(list, remark{"edit", f.Edit})
	}
	if f.Unconfirmed {
		list = append(list, remark{"note", "not confirmed: it failed once, and the search ended (the next search confirms it)"})
	}
	if f.Unfinished {
		list = append(list, remark{"note", "shrinking has not finished; to go on: " + selfCommand("minimize", pathArg(fileOf(f)))})
	}
	if f.FirstMessage != "" {
		list = append(list, remark{"changed", "before shrinking, the message was: " + f.FirstMessage})
	}
	if known := firstKnown(f); known != "" {
		list = append(list, remark{"note", "it may follow from a known failure earlier in its run: " + known})
	}
	if kinds := optionalFaults(f); len(kinds) > 0 {
		list = append(list, remark{"note", fmt.Sprintf("the default faults include %s (if the system need not survive that, write c.Faults = cluster.DefaultFaults &^ cluster.%s)",
			strings.Join(kinds, " and "), strings.Join(kinds, " &^ cluster."))})
	}
	return list
}

// firstKnown returns the first failure that a run has gone past, or "".
func firstKnown(f *campaign.Failure) string {
	for _, r := range f.Records {
		if text, ok := strings.CutPrefix(r.Text, "known: "); ok && r.Kind == wire.Said {
			text, _, _ = strings.Cut(text, "\n")
			return text
		}
	}
	return ""
}

// optionalFaults returns the kinds of fault in a failure's scenario that its harness has not
// named, and that a correct system may not be built for. One that is not shrunk has many that it does not need.
func optionalFaults(f *campaign.Failure) (kinds []string) {
	s, err := scenario.Parse([]byte(f.Scenario))
	if !f.DefaultFaults || f.Unfinished || err != nil { // or there is none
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

// plain reports whether the input of a failure also fails in plain go test.
func (o *reporter) plain(f *campaign.Failure) bool { return !f.InCopy && !o.target.Package.Simulated }

// goTest is the command that tests the package in dir, from here.
func goTest(dir string) string {
	if wd, err := os.Getwd(); err == nil && wd == dir {
		return "go test"
	}
	return quote.Shell("go", "-C", pathArg(dir), "test")
}

func indent(text string) string {
	return "    " + strings.ReplaceAll(strings.TrimRight(text, "\n"), "\n", "\n    ")
}
