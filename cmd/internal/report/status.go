package report

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/summary"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/cover/table"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Status returns a summary of a campaign.
func Status(s *folder.Status) string {
	return doc.Text(func(d *doc.Document) {
		d.Line("%s: %s", campaignName(s), s.State())
		if s.Start != nil {
			d.Row("  begun\t%s, seed %d%s", s.Start.Time.Local().Format(time.DateTime), s.Start.Seed, WithEngine(s.Start.Engine))
		}
		if v := s.Verdict(); v != "" {
			d.Row("  verdict\t%s", verdictText(v, s))
		}
		if s.Progress != nil {
			resultRows(d, s)
			coverageRows(d, s)
			engineRows(d, s.Progress)
			d.Row("  restarts\t%d", s.Progress.Restarts)
		}
		for _, text := range s.Unread {
			d.Row("  cannot read\t%s", text)
		}
		if s.Progress != nil && len(s.Progress.Answers) > 0 {
			addAnswers(d, s.Progress, s.Dir, false)
			d.Gap()
		}
	})
}

func campaignName(s *folder.Status) string {
	if s.Target == "" {
		return s.Dir
	}
	return s.Target + " of " + s.Package + " in " + filepath.Join(s.Dir, s.Name)
}

func resultRows(d *doc.Document, s *folder.Status) {
	p := s.Progress
	unit := engines.OfSearch(p.Steering).Style().Counted
	const earlier = " after %v of earlier searches"
	workers := p.Workers
	rate := p.Rate()
	if !s.Running && s.Start != nil {
		rate = progress.Progress{Runs: p.Runs, Elapsed: p.Elapsed}.Rate() // of the whole search, not of its last second
		workers = s.Start.Workers
	}
	d.Row("  elapsed\t%v%s, last report %v ago", p.Elapsed.Round(time.Second), doc.If(s.Before.Elapsed > 0, earlier, s.Before.Elapsed.Round(time.Second)), time.Since(s.Updated).Round(time.Second))
	d.Row("  runs\t%d%s, %s by %s, %s", p.Runs, doc.If(s.Before.Runs > 0, earlier, s.Before.Runs), rate, plural.Of(workers, "worker"), plural.Of(p.Events, unit))
	d.Row("  corpus\t%s%s%s", plural.Of(p.Corpus, "entry"), doc.If(p.LastFind > 0, ", the last after %v", p.LastFind.Round(time.Second)),
		doc.If(p.Random, "; the search has made only random runs, and keeps none of those"))
	if n := len(Current(s.Failures)); s.Ended && p.Failures != n {
		d.Row("  found\t%s; the directory has %d", plural.Of(p.Failures, "failure"), n)
	}
	for _, a := range p.Aside {
		d.Row("  %s\t%s", a.Title(), asideText(a, s.Dir))
	}
	if p.Unexamined > 0 && p.Verdict == "" { // a verdict would name them among its doubts
		d.Row("  not examined\t%s, which may have another cause", plural.Of(p.Unexamined, "failing run"))
	}
	for _, text := range undecided(p.Workloads, p.Runs) {
		d.Row("  checks\t%s", text)
	}
	for _, line := range noteLines(p.Workloads, p.Runs) {
		d.Row("  note\t%s", line)
	}
	for _, line := range summary.Workloads(p.Workloads) {
		d.WrappedRow("operations", line)
	}
}

// hasChannels reports whether channels of feedback guide a search, so that it has arms, cells and muted annotations.
func hasChannels(s *wire.Steering) bool { return engines.OfSearch(s).Style().Shows(engine.Channels) }

func coverageRows(d *doc.Document, s *folder.Status) {
	p := s.Progress
	d.Row("  covered\t%s%s%s%s", plural.Of(p.Edges, "edge"),
		doc.If(p.AFL == nil, ", %s", plural.Of(p.Values, "value")),
		doc.If(p.AFL == nil && hasChannels(p.Steering), ", %s", plural.Of(p.Cells, "cell")),
		doc.If(p.Wanted > 0, ", %d of %s", p.Bins, plural.Of(p.Wanted, "bin")))
	for _, g := range p.Groups {
		d.Row("  \t%s %d of %d, %s", g.Title(), g.Covered, g.Wanted, plural.Of(g.Wanted-g.Covered, "hole"))
	}
	if p.Sweep != nil {
		d.Row("  sweep\t%v", p.Sweep)
	}
	if len(p.Crosses) > 0 {
		d.Row("  crosses\t%s", crossesText(p.Crosses, PathArg(filepath.Join(s.Dir, s.Name))))
	}
}

func engineRows(d *doc.Document, p *progress.Progress) {
	if p.AFL != nil {
		d.Row("  afl-fuzz\t%v, %s of the queue, %d imported", p.AFL, plural.Of(p.AFL.Cycles, "cycle"), p.AFL.Imported)
		return
	}
	if p.Steering != nil && !p.Steering.IgnoresStates() {
		d.Row("  steering\t%s", summary.Injections(p.Steering))
	}
	d.WrappedRow("best", orNone(best(p)...))
	if !p.Random && hasChannels(p.Steering) { // or no channel and no arm has had its turn
		d.WrappedRow("finds", orNone(p.NewIn())+doc.If(len(p.Channels) > 0, "; an edge counts again if a run takes it more often").String())
		d.WrappedRow("arms", orNone(arms(p.Arms)...))
	}
	accountRows(d, p.Account)
	d.Row("  second runs\t%s%s", orNone(doc.If(p.Checked > 0, "%.1f %% the same", 100*p.Steady()).String()),
		doc.If(len(p.Unstable) > 0, ", not: %s", strings.Join(p.Unstable, ", ")))
	if hasChannels(p.Steering) {
		d.WrappedRow("muted", orNone(p.Muted...))
	}
	if len(p.Forgotten) > 0 {
		d.Row("  forgotten\t%s: instances, because there were more than 256 at once", strings.Join(p.Forgotten, ", "))
	}
}

func orNone(items ...string) string { return cmp.Or(strings.Join(items, ", "), "none") }

// Failures lists failures by what they violate.
func Failures(failures []*folder.Failure) string {
	n := len(Current(failures))
	byKey := func(a, b *folder.Failure) int {
		return cmp.Or(strings.Compare(a.Key, b.Key), strings.Compare(a.Name, b.Name))
	}
	return doc.Text(func(d *doc.Document) {
		d.Line("  failures     %d%s", n, doc.If(n < len(failures), ", and %d fixed", len(failures)-n))
		for _, f := range slices.SortedFunc(slices.Values(failures), byKey) {
			rest := slices.DeleteFunc([]string{near(fileOf(f)), f.FoundIn.String(), causeOf(f)}, func(s string) bool { return s == "" })
			d.Row("    %s\t%s\t%s\t%s\t%s", f.Ending, f.Key, f.Record().Words(), f.Length(), strings.Join(rest, "  "))
		}
	})
}

// causeOf returns a few words that tell a failure from others of its key, or "".
func causeOf(f *folder.Failure) string {
	switch {
	case f.Cause != nil:
		return "needs: " + f.Cause.Text
	}
	return ""
}

// verdictText returns the verdict of a campaign with its reasons.
func verdictText(v verdict.Verdict, s *folder.Status) string {
	text := string(v)
	switch p := s.Progress; {
	case v == verdict.Inconclusive && s.Ended && p != nil && len(p.Doubts) > 0:
		return text + ": " + strings.Join(p.Doubts, "; ")
	case v == verdict.Inconclusive && s.Running:
		return text + ": the search has not finished (wait for it)"
	case v == verdict.Inconclusive:
		return text + ": the search has not finished (run ijongo fuzz again, which resumes it)"
	case v == verdict.Passed && p.Unchecked:
		return text + ", but " + Unchecked
	}
	return text
}

// Current returns the failures that are not fixed.
func Current(failures []*folder.Failure) []*folder.Failure {
	return ordered.Filter(failures, func(f *folder.Failure) bool { return f.Record().Result != rules.Fixed })
}

// WithEngine names the engine, unless it is our own.
func WithEngine(engine string) doc.Phrase { return doc.If(engine != "", ", with %s", engine) }

// crossesText returns the totals of the automatic crosses, and the command that shows the crosses
// of a directory or store.
func crossesText(totals []cover.CrossTotal, where string) string {
	return table.Total(cover.SumTotals(totals)) + ": " + Command("cover", where)
}

func best(p *progress.Progress) (list []string) {
	for _, b := range p.Best {
		list = append(list, fmt.Sprintf("%s %s: %s", b.Verb, b.Name, b.Value))
	}
	return list
}

func arms(all []wire.Arm) (list []string) {
	for _, a := range all {
		list = append(list, fmt.Sprintf("%s %.0f %% (%s)", a.Name, 100*a.Share, plural.Of(a.Finds, "find")))
	}
	return list
}
