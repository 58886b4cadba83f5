package report

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/cover/table"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/verdict"
	"github.com/ijongo/ijongo/internal/report/account"
	"github.com/ijongo/ijongo/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Status returns a summary of a campaign.
func Status(s *campaign.Status) string {
	return doc.Text(func(d *doc.Document) {
		d.Line("%s: %s", campaignName(s), s.State())
		if s.Start != nil {
			d.Row("  begun\t%s, seed %d%s", s.Start.Time.Local().Format(time.DateTime), s.Start.Seed, WithEngine(s.Start.Engine))
		}
		if s.Progress != nil {
			resultRows(d, s)
			coverageRows(d, s)
			engineRows(d, s.Progress)
			d.Row("  restarts\t%d", s.Progress.Restarts)
		}
	})
}

func campaignName(s *campaign.Status) string {
	return s.Target + " of " + s.Package + " in " + filepath.Join(s.Dir, s.Name)
}

func resultRows(d *doc.Document, s *campaign.Status) {
	p := s.Progress
	if v := s.Verdict(); v != "" {
		d.Row("  verdict\t%s", verdictText(v, s))
	}
	d.Row("  elapsed\t%v%s, last report %v ago", p.Elapsed.Round(time.Second), earlier(s.Before.Elapsed > 0, s.Before.Elapsed.Round(time.Second)), time.Since(s.Updated).Round(time.Second))
	d.Row("  runs\t%d%s, %s by %s, %d events", p.Runs, earlier(s.Before.Runs > 0, s.Before.Runs), p.Rate(), plural.Of(workers(s), "worker"), p.Events)
	d.Row("  corpus\t%s%s", plural.Of(p.Corpus, "entry"), lastFind(p))
	if n := len(Current(s.Failures)); s.Ended && p.Failures != n {
		d.Row("  found\t%s; the directory has %d", plural.Of(p.Failures, "failure"), n)
	}
	for _, a := range p.Aside {
		d.Row("  %s\t%s", a.Title(), asideText(a, s.Dir))
	}
	if p.Unexamined > 0 && p.Verdict == "" { // of a release that only counted them
		d.Row("  not examined\t%s, which may have another cause", plural.Of(p.Unexamined, "failing run"))
	}
	for _, text := range undecided(p.Workloads, p.Runs) {
		d.Row("  checks\t%s", text)
	}
	for _, line := range noteLines(p.Workloads, p.Runs) {
		d.Row("  note\t%s", line)
	}
	for _, line := range account.Workloads(p.Workloads) {
		d.Row("  operations\t%s", line)
	}
}

func coverageRows(d *doc.Document, s *campaign.Status) {
	p := s.Progress
	d.Row("  covered\t%s", covered(p))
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

func engineRows(d *doc.Document, p *campaign.Progress) {
	if p.AFL != nil {
		d.Row("  afl-fuzz\t%v, %s of the queue, %d imported", p.AFL, plural.Of(p.AFL.Cycles, "cycle"), p.AFL.Imported)
		return
	}
	if p.Steering != nil {
		d.Row("  steering\t%s", account.Injections(p.Steering))
	}
	d.Row("  best\t%s", orNone(best(p)...))
	d.Row("  finds\t%s", orNone(p.NewIn()))
	d.Row("  arms\t%s", orNone(arms(p.Arms)...))
	accountRows(d, p.Account)
	d.Row("  second runs\t%s", steady(p))
	d.Row("  muted\t%s", orNone(p.Muted...))
	if len(p.Forgotten) > 0 {
		d.Row("  forgotten\t%s: instances, because there were more than 256 at once", strings.Join(p.Forgotten, ", "))
	}
}

func orNone(items ...string) string { return cmp.Or(strings.Join(items, ", "), "none") }

// Failures lists failures by what they violate.
func Failures(failures []*campaign.Failure) string {
	distinct := slices.DeleteFunc(slices.Clone(failures), func(f *campaign.Failure) bool { return f.SymptomOf != "" })
	n, fixed := len(Current(distinct)), ""
	if n < len(distinct) {
		fixed = fmt.Sprintf(", and %d fixed", len(distinct)-n)
	}
	byKey := func(a, b *campaign.Failure) int {
		return cmp.Or(strings.Compare(a.Key, b.Key), strings.Compare(a.Name, b.Name))
	}
	return doc.Text(func(d *doc.Document) {
		d.Line("  failures     %d%s", n, fixed)
		for _, f := range slices.SortedFunc(slices.Values(failures), byKey) {
			d.Row("    %s\t%s\t%s\t%s\t%s", f.Fault, f.Key, f.Confirmation(), f.Length(),
				strings.TrimSpace(near(fileOf(f))+"  "+causeOf(f)))
		}
	})
}

// causeOf returns a few words that tell a failure from others of its key, or "".
func causeOf(f *campaign.Failure) string {
	switch {
	case f.SymptomOf != "":
		return "a symptom of " + f.SymptomOf
	case f.Cause != nil:
		return "needs: " + f.Cause.Text
	}
	return ""
}

// verdictText returns the verdict of a campaign with its reasons.
func verdictText(v string, s *campaign.Status) string {
	switch p := s.Progress; {
	case len(p.Doubts) > 0:
		return v + ": " + strings.Join(p.Doubts, "; ")
	case v == string(verdict.Inconclusive):
		return v + ": the search has not finished"
	case v == string(verdict.Passed) && p.Unchecked:
		return v + ", but " + Unchecked
	}
	return v
}

// Current returns the failures that are not fixed.
func Current(failures []*campaign.Failure) []*campaign.Failure {
	return slices.DeleteFunc(slices.Clone(failures), func(f *campaign.Failure) bool { return !f.Fixed.IsZero() })
}

// workers is the number of workers that run, or ran.
func workers(s *campaign.Status) int {
	if s.Running || s.Start == nil {
		return s.Progress.Workers
	}
	return s.Start.Workers
}

// WithEngine names the engine, unless it is our own.
func WithEngine(engine string) string {
	if engine == "" {
		return ""
	}
	return ", with " + engine
}

// earlier follows a figure of the last campaign, if there were others.
func earlier(were bool, figure any) string {
	if !were {
		return ""
	}
	return fmt.Sprintf(" after %v of earlier searches", figure)
}

func lastFind(p *campaign.Progress) string {
	if p.LastFind == 0 {
		return ""
	}
	return fmt.Sprintf(", the last after %v", p.LastFind.Round(time.Second))
}

// steady says how many second runs were like the first, and what has differed.
func steady(p *campaign.Progress) string {
	text := "none"
	if p.Checked > 0 {
		text = fmt.Sprintf("%.1f %% the same", 100*p.Steady())
	}
	if len(p.Unstable) > 0 {
		text += ", not: " + strings.Join(p.Unstable, ", ")
	}
	return text
}

func covered(p *campaign.Progress) string {
	text := plural.Of(p.Edges, "edge")
	if p.AFL == nil {
		text += ", " + plural.Of(p.Values, "value") + ", " + plural.Of(p.Cells, "cell")
	}
	if p.Wanted > 0 {
		text += fmt.Sprintf(", %d of %d bins", p.Bins, p.Wanted)
	}
	return text
}

// crossesText returns the totals of the automatic crosses, and the command that shows the crosses
// of a directory or store.
func crossesText(totals []cover.CrossTotal, where string) string {
	return table.Total(cover.SumTotals(totals)) + ": " + Command("cover", where)
}

func best(p *campaign.Progress) (list []string) {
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
