package report

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Unchecked is what a search of a cluster without clients and checks says of its pass.
const Unchecked = "the harness has no clients and no checks, so only a server that exits, panics or violates an annotation " +
	"would have been noticed (attach a workload, or add c.Client and c.Finally)"

// Conclude ends the log of a search without a failure.
func (o *Search) Conclude(r *campaign.Result) {
	for _, doubt := range r.Doubts {
		o.Target.Logf("inconclusive: %s", doubt)
	}
	switch {
	case r.Interrupted:
		o.logf("interrupted; the corpus is saved, and the same command continues")
	case len(r.Doubts) > 0:
	case r.Unchecked:
		o.logf("no failure was found, but " + Unchecked)
	case slices.ContainsFunc(r.Aside, func(a progress.Aside) bool { return a.Class == wire.Unsought }):
		o.logf("no failure matches -seek, but other runs have failed")
	case r.Undecided() > 0:
		o.logf("no failure was found, but the checks could not decide %s", plural.Of(r.Undecided(), "run"))
	case !o.InTurn: // or the summary says that
		o.logf("no failures")
	}
}

// postedConclusion is the conclusion as the first sentences of a comment.
func postedConclusion(r *campaign.Result) doc.Phrase {
	switch {
	case len(r.Found) > 0:
		return doc.F("")
	case len(r.Doubts) > 0:
		return doc.F(" **The result is inconclusive:** %s.", doc.Name(strings.Join(r.Doubts, "; ")))
	case r.Unchecked:
		return doc.F(" No failure was found, but %s.", doc.Name(Unchecked))
	case slices.ContainsFunc(r.Aside, func(a progress.Aside) bool { return a.Class != wire.Costly }):
		return doc.F(" No new failure was found.")
	}
	return doc.F(" No check fails.")
}

// asideText says how some runs of the campaign in dir have failed, why that is no failure, and where one of
// them is.
func asideText(a progress.Aside, dir string) doc.Phrase {
	runs, key := plural.Of(a.Runs, "run"), doc.Code(a.Key)
	text := doc.F("%q failed in %s", key, runs)
	if fate, ok := overrunFates[a.Class]; ok {
		text = doc.F("%s passed the limit of cost %s, and %s", runs, key, fate)
	}
	return text.If(a.Why != "", " %s", a.Why).If(a.File != "", "; kept: %s", doc.Code(near(dir, a.File)))
}

// overrunFates say what has become of runs that have passed the limit of cost.
var overrunFates = map[wire.Class]string{wire.Costly: "went on to the end", wire.Cut: "ended there"}

// Untested returns the comment of a search that could not begin.
func Untested(why string) string {
	return doc.Markdown(func(d *doc.Document) { d.Line("Nothing was tested: %s", doc.Name(why)) })
}
