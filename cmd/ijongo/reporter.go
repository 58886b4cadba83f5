package main

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/flake/format"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/source"
	"github.com/ijongo/ijongo/internal/base/verdict"
	"github.com/ijongo/ijongo/internal/command/account"
	"github.com/ijongo/ijongo/internal/command/fuzzing"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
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
	pace           progress
	sources        *source.Finder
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
	} else if o.pace.show(p.Elapsed, p.String()) {
		o.shown = p
	}
	o.last = p
	const enough = 200       // second runs
	const steadyShare = 0.95 // of them must equal the first, or feedback is mostly noise
	if !o.warned && p.Checked >= enough && p.Steady() < steadyShare {
		o.warned = true
		o.target.Logf("only %.0f %% of second runs give the same feedback as the first: the code is not deterministic; what differs: %s",
			100*p.Steady(), strings.Join(p.Unstable, ", "))
		o.blame(p)
	}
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
			return what == wire.UnstableSteering || // no input is dropped for that; see steeringNotes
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
		o.target.Logf("%s", o.sources.Localize(line))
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
		o.account(r)
		return o.markdown(r)
	}
	for _, line := range steeringNotes(r.Steering, suggestCommand(o.target.Package)) {
		if line != noDrawnRun || len(r.Found) == 0 {
			o.target.Logf("%s", line)
		}
	}
	if o.unshrunk && o.atOnce && slices.ContainsFunc(r.Found, func(f *campaign.Failure) bool { return f.Scenario != "" }) {
		o.target.Logf("without shrinking, only the first new failure of each check is reported (others may have other causes)")
	}
	o.doubts(r.Progress)
	if !o.warned && slices.ContainsFunc(r.Found, (*campaign.Failure).Flaky) {
		o.blame(r.Progress)
	}
	o.account(r)
	if !o.atOnce { // after the account, so that a failure is what remains on the screen
		for _, f := range r.Found {
			o.show(f)
		}
	}
	lines, err := o.differences(r)
	for _, line := range lines {
		fmt.Fprintln(o.stdout, line)
	}
	return err
}

// account prints what the search has tested.
func (o *reporter) account(r *campaign.Result) {
	title := "what the search has tested"
	more := fmt.Sprintf(" (more: %s)", selfCommand("status", "-account", pathArg(o.target.Dir)))
	if len("ijongo: "+title+more) < account.Columns {
		title += more
	}
	o.target.Logf("%s:", title)
	fmt.Fprint(o.stderr, account.Of(&r.Progress).Short())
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
		o.account(r)
		if r.Why != nil {
			o.line("why", r.Why)
		}
		o.line("end", struct {
			campaign.Progress
			Advice      string
			Interrupted bool
		}{r.Progress, account.Advice(&r.Progress), r.Interrupted})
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
