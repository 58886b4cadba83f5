package main

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/flake/format"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/cmd/internal/report/summary"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// A reporter prints the events of a campaign in the form that the flags ask for.
type reporter struct {
	report.Search
	stdout, stderr io.Writer
	json           bool
	comment        bool                       // print Markdown at the end
	why            bool                       // print at the end which annotations helped
	terse          bool                       // the target is no cluster: print a failure once, and then no account
	inReview       bool                       // the review of a change has the failures and the conclusion
	shrinking      bool                       // the log has said that the search only shrinks a failure from now on
	printed        map[string]*folder.Failure // the failures that were printed at once, by name
	last, shown    progress.Progress
	pace           progressLine
	err            error // the first error of writing
}

// start reports the beginning as JSON. For readers of stderr that has been logged
// already.
func (o *reporter) start(c *campaign.Config, m *manifest.Manifest) {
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
	}{o.Target.Name, o.Target.Package.ImportPath, o.Target.Dir, c.AFL.Name(), c.Seed, c.Workers, c.Feedback, c.Goal, len(m.Counters), m.Annotated()})
}

func (o *reporter) progress(p progress.Progress) {
	show := o.pace.show
	if p.Confirming != "" && p.Confirming != o.last.Confirming {
		show = o.pace.showNow
	}
	switch {
	case o.json:
		o.line("progress", p)
	case o.shrinking && !isTerminal(o.stderr): // in a log these lines would stay above the failure
	case show(p.Elapsed, p.String()):
		o.shown = p
		if !o.KeepGoing {
			o.ProgressLines++
		}
	}
	o.last = p
	o.Watch(p)
}

// line prints a line of JSON, and keeps the first error.
func (o *reporter) line(kind string, v any) {
	o.err = cmp.Or(o.err, format.JSON{W: o.stdout}.Line(kind, v))
}

// updated reports a change of a failure that may have been printed.
func (o *reporter) updated(f *folder.Failure) {
	switch before := o.printed[f.Name]; {
	case o.json:
		o.failure("update", f)
	case before != nil && before.Scenario != f.Scenario:
		o.printed[f.Name] = f
		o.Target.Logf("%s has a better scenario now, of %s: %s", f.Name, f.Length(), near(f.ScenarioPath()))
	}
}

func (o *reporter) suspected(f *folder.Failure) {
	if !o.terse {
		o.Suspected(f)
	}
}

func (o *reporter) failed(f *folder.Failure) {
	if o.terse {
		o.Shrinking(f)
		o.shrinking = !o.KeepGoing
		return
	}
	if preview := o.Failed(f); o.json {
		o.failure("found", f)
	} else {
		fmt.Fprint(o.stderr, preview)
	}
}

func (o *reporter) minimized(f *folder.Failure) {
	switch {
	case o.json:
		o.failure("failure", f)
	case o.AsFound:
		o.printed[f.Name] = f
		o.show(f)
	}
}

// failure reports a failure as JSON: as "found" first, and as "failure" when it has
// been minimised.
func (o *reporter) failure(kind string, f *folder.Failure) {
	o.line(kind, struct {
		*folder.Failure
		Text, File, GoFile     string
		Scenario, ScenarioFile string `json:",omitempty"`
	}{f, f.Text, filepath.Join(f.Dir, "input"), f.GoFile, f.Scenario, f.ScenarioPath()})
}

func (o *reporter) show(failures ...*folder.Failure) {
	for _, f := range failures {
		fmt.Fprint(o.stdout, o.Failure(f))
	}
}

// result prints what was found, for a person.
func (o *reporter) result(r *campaign.Result) error {
	if o.last.String() != o.shown.String() {
		fmt.Fprintln(o.stderr, o.last)
	}
	if o.inReview && len(r.Found) > 0 {
		o.FailureNotes(*r)
		return nil
	}
	if o.comment && !o.inReview {
		o.Doubts(r.Progress)
		o.Nondeterminism(r)
		fmt.Fprint(o.stderr, o.Account(r))
		text, err := o.Comment(r)
		return cmp.Or(err, write(o.stdout, text))
	}
	onlyFailures := o.terse && len(r.Found) > 0
	if onlyFailures {
		o.FailureNotes(*r)
	} else {
		o.Notes(r)
		fmt.Fprint(o.stderr, o.Account(r))
	}
	if !o.AsFound { // after the account, so that a failure is what remains on the screen
		o.show(r.Found...)
	}
	if onlyFailures {
		fmt.Fprint(o.stdout, o.AccountCommand(r))
	}
	if o.inReview {
		return nil
	}
	return write(o.stdout, o.Differences(r.Differences))
}

// abort prints the failures that a campaign had found before an error ended it, and returns the error.
func (o *reporter) abort(r *campaign.Result, err error) error {
	if r != nil && !o.json && !o.comment && !o.AsFound && !o.inReview {
		o.show(r.Found...)
	}
	return err
}

func (o *reporter) end(r *campaign.Result) error {
	if !o.InTurn { // or a pattern may be meant for another harness
		logUnmatched(o.Target.Logf, r.Unmatched)
	}
	if o.json {
		fmt.Fprint(o.stderr, o.Account(r))
		if r.Why != nil {
			o.line("why", r.Why)
		}
		o.line("end", struct {
			progress.Progress
			Advice      string
			Interrupted bool
		}{r.Progress, summary.Advice(&r.Progress), r.Interrupted})
	} else if err := o.result(r); err != nil {
		return err
	}
	if o.why && !o.json && o.err == nil {
		out := o.stdout
		if o.comment { // the table is no Markdown, and has no limit
			out = o.stderr
		}
		o.err = write(out, report.Why(r.Why, o.Sources))
	}
	if o.err != nil {
		return o.err
	}
	if o.inReview {
		others := *r
		others.Answers = answer.Others(r.Answers)
		r = &others
	}
	fmt.Fprint(o.stderr, o.Answers(r))
	if len(r.Found) == 0 && !o.inReview {
		o.Conclude(r)
	}
	return exitBy(verdict.Verdict(r.Verdict))
}
