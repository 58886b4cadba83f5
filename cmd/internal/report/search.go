package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/cmd/internal/command/origin"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/summary"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Search reports one campaign. Its messages go to the log of its target.
type Search struct {
	Target  *target.Target
	Sources *source.Finder
	Aim     fuzzing.Aim
	Causes  []manifest.Cause // the places that may be nondeterministic

	// Again returns the command that repeats the first hit of a bin.
	Again func(dirs []string, first string) string

	AsFound     bool // failures are printed when they are found, not at the end
	KeepGoing   bool // the search goes on after a failure
	Unshrunk    bool // shrinking is off
	Unpublished bool // scenarios stay out of testdata
	InTurn      bool // a summary of several campaigns follows

	ProgressLines int // how many lines of progress the log has

	warned bool             // the log has said that the code is not deterministic
	blamed []manifest.Cause // that the log has named
	latest []manifest.Cause // that have run, by the latest progress
}

func (o *Search) logf(format string, args ...any) { o.Target.Logf("%s", doc.F(format, args...)) }

// Suspected reports a failure that is not confirmed yet.
func (o *Search) Suspected(f *folder.Failure) {
	text := reason(f)
	if f.Check != "" && strings.HasPrefix(text, f.Check) { // alone, the name of a check reads as good news
		text = "violated: " + text
	}
	o.logf("a run fails: %s; confirming %s", o.Sources.Localize(text), near(f.Dir))
}

// reason says in one line why a run has failed.
func reason(f *folder.Failure) string {
	if f.Check == wire.ExitCheck && f.State != "" { // the text begins with the exit code, and the key has its cause
		return f.Key
	}
	return strings.TrimPrefix(cmp.Or(symptom.FirstLine(f.Key, f.Text), f.Key), "panic: ijon: ")
}

// Failed reports a failure as soon as it is confirmed. That of a cluster takes minutes to shrink, so Failed
// returns its message and names its scenario.
func (o *Search) Failed(f *folder.Failure) (preview string) {
	what := "failure"
	if f.Ending == wire.Violated {
		what = "violated"
	}
	shrinks := f.Shrinks() && !o.Unshrunk && f.Cause == nil // a further cause is known only after shrinking
	o.logf("%s: %s (fails again in %d of %s)%s", what, f.Key, f.Hits, plural.Of(f.Runs, "run"),
		doc.If(shrinks, "; shrinking %s", plural.Of(f.Size, strings.TrimSuffix(f.Unit(), "s"))))
	const shrinkRuns = 1000
	if !shrinks || engineOf(f).Budget().Affords(shrinkRuns) {
		return ""
	}
	return doc.Text(func(d *doc.Document) {
		d.Sources = o.Sources
		lines := symptom.Lines(symptomOf(f).Detail(), reportedCalls)
		d.Quote(headline(f) + "\n" + symptom.Text(ordered.Head(lines, firstLines)))
		d.Quote("you can replay its scenario while it is being shrunk: " + near(f.ScenarioPath()))
	})
}

// Notes says what has kept a search from working as it should.
func (o *Search) Notes(r *campaign.Result) {
	for _, line := range steeringNotes(r.Steering, suggestCommand(o.Target.Package)) {
		if line != noDrawnRun || len(r.Found) == 0 {
			o.Target.Logf("%s", line)
		}
	}
	o.Doubts(r.Progress)
	o.Nondeterminism(r)
}

// Doubts names annotations that cannot be relied on, but for those that nobody has written.
func (o *Search) Doubts(p progress.Progress) {
	name := func(doubt string, annotations []string) {
		list := slices.DeleteFunc(slices.Clone(annotations), func(what string) bool {
			return what == wire.UnstableSteering || // no input is dropped for that; see steeringNotes
				slices.ContainsFunc(o.Aim.Annotations, func(name string) bool { return what == name || strings.HasPrefix(what, name+" (") })
		})
		if len(list) > 0 {
			o.logf("%s: %s", doubt, strings.Join(list, ", "))
		}
	}
	name("visits skipped because the annotation panicked", progress.Strings(p.Skipped))
	name("muted, because they mark too many runs as new (make them coarser; -why says more)", p.Muted)
	name("groups with more than 256 instances at once, some of which were forgotten (transitions, sequences and crosses of two instances may lack hits)", p.Forgotten)
	name("nondeterministic, so their inputs are not kept", p.Unstable)
	o.ascriptions(p)
	if p.LeftOut != "" {
		o.logf("not run: a stored scenario %s", p.LeftOut)
	}
	if p.Unsimulated != "" {
		o.logf("failures may be false, or be missed: %s", p.Unsimulated)
	}
	for _, line := range checkLines(&p) {
		o.logf("%s", o.Sources.Localize(line))
	}
	for _, a := range p.Aside {
		o.logf("%s: %s", a.Title(), asideText(a, o.Target.Dir))
	}
}

// checkLines says what the checks of a search have left undecided, and what they have noted.
func checkLines(p *progress.Progress) []string {
	if p.Account != nil && p.Account.Nodes != nil { // the account counts their undecided runs, and gives advice if those are many
		return nil
	}
	return append(undecided(p.Workloads, p.Runs), noteLines(p.Workloads, p.Runs)...)
}

// ascriptions says what has become of the failing runs that are no failures of their own.
func (o *Search) ascriptions(p progress.Progress) {
	for _, a := range p.Ascribed {
		if a.Known {
			o.logf("%s with the cause of the known %s", plural.Of(a.Runs, "failing run"), a.To)
		} else {
			o.logf("%s with the cause of %s", plural.Of(a.Runs, "more failing run"), a.To)
		}
	}
}

// Account logs a title, and returns what the search has tested.
func (o *Search) Account(r *campaign.Result) string {
	title := "what the search has tested"
	more := fmt.Sprintf(" (more: %s)", Command("status", "-account", PathArg(o.Target.Dir)))
	if len("ijongo: "+title+more) < doc.SheetColumns {
		title += more
	}
	o.Target.Logf("%s:", title)
	return summary.Of(&r.Progress).Short()
}

// Comment returns the result of a search as a comment for a pull request.
func (o *Search) Comment(r *campaign.Result) (text string, err error) {
	limit := doc.MaxIssue
	if o.InTurn {
		limit = longestTurn
	}
	text = doc.MarkdownWithin(limit, func(d *doc.Document) {
		d.Line("%s ran %s in %v%s.%s", doc.Code(o.Target.Name), plural.Of(r.Runs, "time"), r.Elapsed.Round(time.Second),
			doc.If(o.Aim.Blocks > 0, ", aimed at %s", plural.Of(o.Aim.Blocks, "block")), postedConclusion(r))
		for _, line := range append(checkLines(&r.Progress), hazardLines(o.ran(r.Progress))...) {
			d.Line("%s", doc.Name(line))
		}
		for _, a := range r.Aside {
			d.Item("%s: %s", a.Title(), asideText(a, o.Target.Dir))
		}
		for _, f := range r.Found {
			err = cmp.Or(err, o.postedFailure(d, f, origin.Origin{}))
		}
		addAnswers(d, &r.Progress, o.Target.Dir, len(r.Found) > 0 && !o.KeepGoing)
		tested := summary.Of(&r.Progress)
		d.Line("What the search has tested:")
		d.Quote(tested.Short())
		if long := tested.Long(); long != tested.Short() {
			d.Folded("All of it, with the holes", func() { d.Draw("%.8000s", doc.Verbatim(long)) })
		}
	})
	return text, err
}

// Shrinking says why the report of a failure of bytes or nodes has to wait.
func (o *Search) Shrinking(f *folder.Failure) {
	if f.Shrinks() && !f.Shrunk && !o.Unshrunk {
		o.logf("a run fails; shrinking its %s", f.Length())
	}
}

// FailureNotes is [Search.Notes] for a search of bytes or nodes that has failed. It leaves the notes on coverage
// to ijongo status.
func (o *Search) FailureNotes(r campaign.Result) {
	r.Muted = nil
	r.Forgotten = nil
	// An early failure may end the search before it injects a fault at any state, so a note on that would mislead.
	// Only runs that have differed from their replays are still worth a note.
	if engines.OfSearch(r.Steering).Style().Shows(engine.Injections) && r.Steering.Differed == 0 {
		r.Steering = nil
	}
	o.Notes(&r)
}

// AccountCommand returns the line that follows the failures of bytes or nodes: the command that shows what the
// search has tested.
func (o *Search) AccountCommand(r *campaign.Result) string {
	command := Command("status", "-account", PathArg(o.Target.Dir))
	if r.Account == nil { // afl-fuzz keeps none
		command = Command("status", PathArg(o.Target.Dir))
	}
	return doc.Text(func(d *doc.Document) { d.Field("summary", "%s", doc.Verbatim(command)) })
}
