package report

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/cmd/internal/command/origin"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// A Review reports the search of a change.
type Review struct {
	*fuzzing.Review
	Searches map[*target.Target]*Search // for the targets of its campaigns and failures
}

// Text returns the report for a terminal or a log, where the failures and the answer come last.
func (r Review) Text() (text string, err error) {
	text = doc.Text(func(d *doc.Document) {
		addBlocks(d, r.Blocks)
		d.Gap()
		r.addDifferences(d)
		r.addRest(d)
		if r.Verdict == verdict.Failed { // or the answer has them
			d.List(r.Doubts...)
		}
		r.addAccepting(d)
		d.Gap()
	})
	for _, f := range slices.Backward(r.Failures) {
		text += r.Searches[f.Campaign.Target].Failure(f.Failure)
		text += doc.Text(func(d *doc.Document) { d.Field("origin", "%s: %s", f.Origin.Answer, f.Origin.Why) }) + "\n"
	}
	return text + doc.Text(func(d *doc.Document) { d.Line("%s", r.answer()) }), err
}

// Comment returns the report for a pull request. It begins with the answer, and folds what has held.
func (r Review) Comment() (text string, err error) {
	text = doc.Issue(func(d *doc.Document) {
		d.Heading(2, "ijongo: %s", r.headline())
		if len(r.Blocks) > 0 {
			d.Line("The change has %s.", countBlocks(r.Blocks))
		}
		for _, doubt := range r.Doubts {
			d.Item("%s", doc.Name(doubt))
		}
		for _, f := range r.Failures {
			o := r.Searches[f.Campaign.Target]
			if f.Origin.Answer == origin.Old {
				d.Folded("Already in the base: "+f.Key, func() { err = cmp.Or(err, o.postedFailure(d, f.Failure, f.Origin)) })
			} else {
				err = cmp.Or(err, o.postedFailure(d, f.Failure, f.Origin))
			}
		}
		d.Sources = nil // the review has the paths of the repository already
		matters := func(a answer.Answer) bool {
			return a.Answer == verdict.Breaks || a.IsOpen() && r.Verdict != verdict.Failed
		}
		addBlocks(d, ordered.Filter(r.Blocks, matters))
		r.addAccepting(d)
		if rest := slices.DeleteFunc(slices.Clone(r.Blocks), matters); len(rest) > 0 {
			d.Folded(countBlocks(rest), func() {
				addBlocks(d, rest)
				d.Gap()
				r.addDifferences(d)
			})
		}
		r.addRest(d)
	}, source.Machine().Hide)
	return text, err
}

func (r Review) addDifferences(d *doc.Document) {
	for i, c := range r.Campaigns {
		r.Searches[c.Target].differences(d, r.Differences[i])
	}
}

// addRest adds the changes without a row, and how the time was spent.
func (r Review) addRest(d *doc.Document) {
	const mostFiles = 5
	for _, u := range r.Unjudged {
		d.Item("%s: %s", u.Kind, doc.Name(strings.Join(plural.Some(u.Files, mostFiles), ", ")))
	}
	for _, fn := range r.Functions {
		switch runs := doc.F("%s in %v", plural.Of(fn.Runs, "run"), fn.Elapsed.Round(100*time.Millisecond)); {
		case fn.Skipped == "":
			d.Item("%s: %s", functionName(fn), runs)
		case !d.Markdown:
			d.Item("%s %s%s", functionName(fn), fn.Skipped, doc.If(fn.Runs > 0, ": %s", runs))
		}
	}
	if len(r.NoTime) > 0 {
		cause := doc.F("no time within %v", r.Limit)
		if r.Interrupted {
			cause = doc.F("interrupted, so no time")
		}
		d.Item("%s for %s", cause, doc.Name(strings.Join(r.NoTime, "; ")))
	}
}

// addAccepting says how to accept the open blocks, unless a failure may have ended the search before it came to them.
func (r Review) addAccepting(d *doc.Document) {
	var places []string
	for _, a := range r.Blocks {
		if a.IsOpen() {
			places = ordered.Add(places, a.Block.Place)
		}
	}
	if len(places) == 0 || r.Verdict == verdict.Failed {
		return
	}
	aimed := ordered.Find(r.Campaigns, func(c *fuzzing.Campaign) bool { return c.Aim.Blocks > 0 })
	file := filepath.Join(aimed.Target.Package.Dir, answer.AcceptedFile)
	if len(aimed.Config.Accepted) == 0 {
		places = slices.Insert(places, 0, answer.AcceptedHeader)
	}
	d.Gap()
	d.Line("If the harness need not reach a block, add its line to %s:", doc.Code(cmp.Or(source.InRepository(file), answer.AcceptedFile)))
	d.Quote(strings.Join(places, "\n"))
	d.Uncut()
}

// headline is the answer in a few words.
func (r Review) headline() doc.Phrase {
	count := func(a origin.Answer) int {
		return ordered.Count(r.Failures, func(f *fuzzing.Failure) bool { return f.Origin.Answer == a })
	}
	switch isNew, unknown := count(origin.New), count(origin.Unknown); {
	case isNew > 0:
		return doc.F("%s", plural.Of(isNew, "new failure"))
	case unknown > 0:
		return doc.F("%s that may be new", plural.Of(unknown, "failure"))
	case len(r.Failures) > 0:
		return doc.F("no new failure, but %s that the base has too", plural.Of(len(r.Failures), "failure"))
	case r.Verdict == verdict.Inconclusive:
		return doc.F("inconclusive")
	case len(r.Blocks) == 0:
		return doc.F("no failures, and no changed code to reach")
	case !slices.ContainsFunc(r.Blocks, func(a answer.Answer) bool { return a.Answer == verdict.Held }):
		return doc.F("no failures, and no changed block that has to be reached")
	}
	return doc.F("the change held")
}

// answer is the headline with what keeps the change from passing, or else with what has become of its blocks.
func (r Review) answer() doc.Phrase {
	if r.Verdict != verdict.Inconclusive {
		return r.headline().If(len(r.Blocks) > 0, ": %s", countBlocks(r.Blocks))
	}
	doubts := r.Doubts
	if doubt := answer.Doubt(r.Blocks); doubt != "" {
		doubts = append(slices.Clip(doubts), doubt)
	}
	return r.headline().Plus(": %s", strings.Join(doubts, "; "))
}

// countBlocks counts blocks by their answers: "3 changed blocks (2 held, 1 not reached)".
func countBlocks(blocks []answer.Answer) string {
	var parts []string
	for _, want := range []verdict.Answer{verdict.Breaks, verdict.Held, verdict.Undecided, verdict.NotReached} {
		if n := ordered.Count(blocks, func(a answer.Answer) bool { return a.Answer == want }); n > 0 {
			parts = append(parts, fmt.Sprint(n, " ", want))
		}
	}
	return plural.Of(len(blocks), "changed block") + " (" + strings.Join(parts, ", ") + ")"
}
