package main

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/flake/format"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/verdict"
	"github.com/ijongo/ijongo/internal/command/fuzzing"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A reporter reports a campaign to the user: as lines on stderr, or as JSON on stdout.
type reporter struct {
	target         *target.Target
	stdout, stderr io.Writer
	json           bool
	why            bool                         // print at the end which annotations helped
	atOnce         bool                         // print failures when they are found, not at the end
	unshrunk       bool                         // shrinking is off
	printed        map[string]*campaign.Failure // by name
	warned         bool
	last, shown    campaign.Progress
	inTurn         bool // a summary of several campaigns follows
	unpublished    bool // scenarios stay out of testdata
	comment        bool // print Markdown at the end
	aim            fuzzing.Aim
	causes         []rewrite.Cause
	err            error // of writing
}

// start reports the beginning as JSON. For readers of stderr that has been logged
// already.
func (o *reporter) start(c *campaign.Config, m *rewrite.Manifest) {
	if !o.json {
		return
	}
	o.line("start", struct {
		Target, Package, Dir  string
		Engine                string `json:",omitempty"`
		Seed                  uint64
		Workers               int
		Feedback              []string
		Goal                  string `json:",omitempty"`
		Counters, Annotations int
	}{o.target.Name, o.target.Package.ImportPath, o.target.Dir, c.AFL.Name(), c.Seed, c.Workers, c.Feedback, c.Goal, len(m.Counters), m.Annotated()})
}

func (o *reporter) progress(p campaign.Progress) {
	if o.json {
		o.line("progress", p)
	} else if due(o.shown, p) {
		fmt.Fprintln(o.stderr, p)
		o.shown = p
	}
	o.last = p
	const enough = 200       // second runs
	const steadyShare = 0.95 // of them must equal the first, or feedback is mostly noise
	if !o.warned && p.Checked >= enough && p.Steady() < steadyShare {
		o.warned = true
		o.target.Logf("only %.0f %% of second runs give the same feedback as the first: the target is not deterministic; what differs: %s",
			100*p.Steady(), strings.Join(p.Unstable, ", "))
		o.blame(p)
	}
}

// due reports whether p is worth a line after the last one shown. The intervals grow, so that
// failures do not scroll away.
func due(shown, p campaign.Progress) bool {
	const longest = 10 * time.Second
	if p.Minimising > 0 && p.Shrinking == shown.Shrinking && p.Runs == shown.Runs { // a cluster shrinks for minutes
		return false
	}
	return p.Failures != shown.Failures || p.Elapsed-shown.Elapsed >= min(shown.Elapsed/4, longest)
}

// blame names what is likely to make two runs of one input differ.
func (o *reporter) blame(p campaign.Progress) {
	for _, c := range likely(o.causes, p.Unstable) {
		o.target.Logf("%s: a likely cause is %s (%s)", c.Pos, c.What, c.Advice())
	}
}

// likely returns a few causes. Random numbers change everything that comes after them. An
// order changes what is beside it.
func likely(causes []rewrite.Cause, unstable []string) []rewrite.Cause {
	const few = 5
	far := func(c rewrite.Cause) int {
		if c.Kind == rewrite.ByRandom {
			return -1
		}
		least := math.MaxInt
		file, line, _ := cover.SplitPos(c.Pos)
		for _, what := range unstable {
			at, n, _ := cover.SplitPos(what[strings.LastIndexByte(what, ' ')+1:])
			if at == file {
				least = min(least, max(n-line, line-n))
			}
		}
		return least
	}
	list := slices.Clone(causes)
	slices.SortStableFunc(list, func(a, b rewrite.Cause) int { return cmp.Compare(far(a), far(b)) })
	return list[:min(few, len(list))]
}

// line prints a line of JSON, and keeps the first error.
func (o *reporter) line(kind string, v any) {
	o.err = cmp.Or(o.err, format.JSON{W: o.stdout}.Line(kind, v))
}

func (o *reporter) suspected(f *campaign.Failure) {
	o.target.Logf("a run fails: %s; confirming %s", quote.Line(reason(f)), near(f.Dir))
}

// reason says in one line why a run has failed.
func reason(f *campaign.Failure) string {
	if f.Oracle == wire.ExitCheck && f.State != "" { // the text begins with the exit code, and the key has its cause
		return f.Key
	}
	return strings.TrimPrefix(cmp.Or(campaign.Message(f.Key, f.Text), f.Key), "panic: ijon: ")
}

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
	o.target.Logf("%s: %s (again in %s runs)%s", what, quote.Line(f.Key), f.Rate(), then)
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

// show prints everything that is known about a failure.
func (o *reporter) show(f *campaign.Failure) {
	if o.json {
		o.failure("failure", f)
		return
	}
	file := filepath.Join(f.Dir, "input")
	fmt.Fprintf(o.stdout, "--- FAIL: %s: %s\n%s\n\n", o.target.Name, quote.Line(f.Key), indent(f.Text))
	what := "input:   "
	if f.Events {
		what = "schedule:"
	}
	fmt.Fprintf(o.stdout, "    %s %s, %d before shrinking\n", what, f.Length(), f.Found)
	if f.Flaky() {
		fmt.Fprintf(o.stdout, "    flaky:    fails in %s runs\n", f.Rate())
	}
	o.remark(remarks(f))
	for i, state := range chain(f) {
		label := "states:  "
		if i > 0 {
			label = "       ->"
		}
		fmt.Fprintf(o.stdout, "    %s %s\n", label, state)
	}
	o.remark(causeRemarks(f))
	label := "power:"
	losses, left := repro.Losses(f.Records)
	for _, r := range losses {
		fmt.Fprintf(o.stdout, "    %-9s %s\n", label, quote.Line(r.String()))
		label = ""
	}
	if left > 0 {
		fmt.Fprintf(o.stdout, "    %-9s (and %s on power cuts in the timeline)\n", label, plural.Of(left, "more line"))
	}
	fmt.Fprintf(o.stdout, "    file:     %s\n", near(file))
	if f.GoFile != "" && o.plain(f) {
		fmt.Fprintf(o.stdout, "    go test:  %s %s\n", goTest(o.target.Package.Dir), quote.Shell("-run="+o.target.Name+"/"+f.Name))
	}
	fmt.Fprintf(o.stdout, "    replay:   %s\n", selfCommand("replay", pathArg(file)))
	if f.Events {
		fmt.Fprintf(o.stdout, "    why:      %s\n", selfCommand("explain", pathArg(file)))
	}
	if s, err := scenario.Parse([]byte(f.Scenario)); err == nil { // or there is none
		o.showScenario(f, s)
	}
}

func (o *reporter) showScenario(f *campaign.Failure, s *scenario.Scenario) {
	fmt.Fprintf(o.stdout, "    scenario: %s, %s\n", near(f.ScenarioPath()), summary(s))
	for i := range s.Set {
		fmt.Fprintf(o.stdout, "        set %v\n", s.Set[i:i+1])
	}
	reseeds, played := 0, stepsPlayed(f, s)
	for i, step := range s.Steps[:played] {
		if step.Verb != scenario.Wait || step.When != nil || step.Relative {
			fmt.Fprintf(o.stdout, "        %v%s\n", step, position(f, i))
		} else {
			reseeds++
		}
	}
	if reseeds > 0 {
		fmt.Fprintf(o.stdout, "        (and %s)\n", plural.Of(reseeds, "wait"))
	}
	if n := len(s.Steps) - played; n > 0 {
		fmt.Fprintf(o.stdout, "        (and %s after the failure)\n", plural.Of(n, "step"))
	}
	if o.unpublished {
		o.remark([]remark{{"note", "it is not written to testdata/scenarios, where -known would take it for a known bug; to accept it, copy it there"}})
	}
	if s.Seeds > 0 && s.Fails == 0 && f.Found > f.Size {
		fmt.Fprintf(o.stdout, "    note:     it rests on one seed; the input before shrinking may fail more reliably: %s\n", near(filepath.Join(f.Dir, "original")))
	}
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

// A remark qualifies the report of a failure.
type remark struct{ label, text string }

func (o *reporter) remark(list []remark) {
	for _, r := range list {
		fmt.Fprintf(o.stdout, "    %-9s %s\n", r.label+":", quote.Line(r.text))
	}
}

func remarks(f *campaign.Failure) (list []remark) {
	if f.Unconfirmed {
		list = append(list, remark{"note", "not confirmed: it failed once, and the campaign ended (the next one confirms it)"})
	}
	if f.Unfinished {
		file := filepath.Join(f.Dir, "input")
		if f.Scenario != "" && !f.Steps {
			file = f.ScenarioPath()
		}
		list = append(list, remark{"note", "shrinking has not finished; to go on: " + selfCommand("minimize", pathArg(file))})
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

// position returns a comment with the file and line at which the trigger of a step has come, or "".
func position(f *campaign.Failure, step int) string {
	for _, r := range f.Records {
		if r.Kind == wire.Injected && r.Step == step && r.Name != "" {
			return "  # " + quote.Line(r.Name)
		}
	}
	return ""
}

// chain returns the latest states that led to a failure, with repetitions counted. A run that has not been
// shrunk may have dozens, which its scenario shows.
func chain(f *campaign.Failure) (states []string) {
	const most = 16
	for rest := f.Chain; len(rest) > 0; {
		state, n := rest[0], 1
		for n < len(rest) && rest[n] == state {
			n++
		}
		if rest = rest[n:]; n > 1 {
			state += fmt.Sprintf(" (%d times)", n)
		}
		states = append(states, state)
	}
	if earlier := len(states) - most; earlier > 1 {
		return append([]string{fmt.Sprintf("(%d earlier states)", earlier)}, states[earlier:]...)
	}
	return states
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

// doubts names annotations that cannot be relied on, but for those that nobody has written.
func (o *reporter) doubts(p campaign.Progress) {
	for _, d := range []struct {
		what string
		list []string
	}{
		{"visits skipped because the annotation panicked", campaign.Strings(p.Skipped)},
		{"muted, because they mark too many runs as new (make them coarser; -why says more)", p.Muted},
		{"groups with more than 256 instances at once, some of which were forgotten (transitions, sequences and crosses of two instances may lack hits)", p.Forgotten},
		{"nondeterministic, so their inputs are not kept", p.Unstable},
	} {
		list := slices.DeleteFunc(slices.Clone(d.list), func(what string) bool {
			return what == wire.UnstableSteering || // no input is dropped for that; see steeringLines
				slices.ContainsFunc(o.aim.Annotations, func(name string) bool { return what == name || strings.HasPrefix(what, name+" (") })
		})
		if len(list) > 0 {
			o.target.Logf("%s: %s", d.what, strings.Join(list, ", "))
		}
	}
	o.ascriptions(p)
	if 2*p.Known > p.Runs {
		o.target.Logf("%d of %s had a failure that does not count, which may hide others", p.Known, plural.Of(p.Runs, "run"))
	}
	if p.LeftOut != "" {
		o.target.Logf("not run: a stored scenario %s", quote.Line(p.LeftOut))
	}
	if p.Unsimulated != "" {
		o.target.Logf("failures may be false, or be missed: %s", quote.Line(p.Unsimulated))
	}
	if text := undecided(p.Workloads, p.Runs); text != "" {
		o.target.Logf("%s", text)
	}
	for _, line := range noteLines(p.Workloads, p.Runs) {
		o.target.Logf("%s", line)
	}
	for _, a := range p.Aside {
		o.target.Logf("%s: %s", a.Title(), asideText(a, o.target.Dir, asIs))
	}
}

// result prints what was found, for a person.
func (o *reporter) result(r *campaign.Result) error {
	if o.last.String() != o.shown.String() {
		fmt.Fprintln(o.stderr, o.last)
	}
	if o.comment {
		o.doubts(r.Progress)
		return o.markdown(r)
	}
	if !o.atOnce {
		for _, f := range r.Found {
			o.show(f)
		}
	}
	for _, line := range steeringLines(r.Steering, suggestCommand(o.target.Package)) {
		if line != noDrawnRun || len(r.Found) == 0 {
			o.target.Logf("%s", line)
		}
	}
	for _, line := range workloadLines(r.Workloads) {
		o.target.Logf("%s", line)
	}
	if len(r.Crosses) > 0 {
		o.target.Logf("automatic crosses: %s", crossesText(r.Crosses, pathArg(filepath.Join(o.target.Dir, o.target.Campaign))))
	}
	if o.unshrunk && o.atOnce && slices.ContainsFunc(r.Found, func(f *campaign.Failure) bool { return f.Scenario != "" }) {
		o.target.Logf("without shrinking, only the first new failure of each check is reported (others may have other causes)")
	}
	o.doubts(r.Progress)
	if !o.warned && slices.ContainsFunc(r.Found, (*campaign.Failure).Flaky) {
		o.blame(r.Progress)
	}
	lines, err := o.differences(r)
	for _, line := range lines {
		fmt.Fprintln(o.stdout, line)
	}
	return err
}

// abort prints the failures that a campaign had found before an error ended it, and returns the error.
func (o *reporter) abort(r *campaign.Result, err error) error {
	if r != nil && !o.json && !o.comment && !o.atOnce {
		for _, f := range r.Found {
			o.show(f)
		}
	}
	return err
}

func (o *reporter) end(r *campaign.Result) error {
	if o.json {
		if r.Why != nil {
			o.line("why", r.Why)
		}
		o.line("end", struct {
			campaign.Progress
			Interrupted bool
		}{r.Progress, r.Interrupted})
	} else if err := o.result(r); err != nil {
		return err
	}
	if o.why && !o.json && o.err == nil {
		o.err = printWhy(o.stdout, r.Why)
	}
	if o.err != nil {
		return o.err
	}
	if len(r.Found) == 0 {
		for _, line := range conclusion(r) {
			if !o.inTurn || line != noFailures { // the summary says that
				o.target.Logf("%s", line)
			}
		}
	}
	return exitBy(verdict.Verdict(r.Verdict))
}
