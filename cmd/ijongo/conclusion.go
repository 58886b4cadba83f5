package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/verdict"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// exitBy returns the error of a command that has printed a verdict and its reasons. It is nil for a pass.
func exitBy(v verdict.Verdict) error {
	switch code := v.ExitCode(); code {
	case 0:
		return nil
	case errFound.Code:
		return errFound
	default:
		return &exitError{Code: code}
	}
}

// isVerdict reports whether an error is one of exitBy, and so says nothing that has not been printed.
func isVerdict(err error) bool {
	exit, ok := errors.AsType[*exitError](err)
	return ok && exit.Msg == ""
}

// unchecked is what a search of a cluster without clients and checks says of its pass.
const unchecked = "the harness has no clients and no checks, so only a server that exits, panics or violates an annotation " +
	"would have been noticed (attach a workload, or add c.Client and c.Finally)"

// conclusion returns the lines that end the report of a search without a failure.
func conclusion(r *campaign.Result) (lines []string) {
	for _, doubt := range r.Doubts {
		lines = append(lines, "inconclusive: "+doubt)
	}
	switch {
	case r.Interrupted:
		return append(lines, "interrupted; the corpus is saved, and the same command continues")
	case len(lines) > 0:
		return lines
	case r.Unchecked:
		return []string{"no failure was found, but " + unchecked}
	case slices.ContainsFunc(r.Aside, func(a campaign.Aside) bool { return a.Class == wire.Unsought }):
		return []string{"no failure matches -seek, but other runs have failed"}
	case r.Undecided() > 0:
		return []string{"no failure was found, but the checks could not decide " + plural.Of(r.Undecided(), "run")}
	}
	return []string{noFailures}
}

const noFailures = "no failures"

// markdownConclusion is the conclusion as the first sentences of a comment.
func markdownConclusion(r *campaign.Result) string {
	switch {
	case len(r.Found) > 0:
		return ""
	case len(r.Doubts) > 0:
		return " **The result is inconclusive:** " + quote.Markdown(strings.Join(r.Doubts, "; ")) + "."
	case r.Unchecked:
		return " No failure was found, but " + quote.Markdown(unchecked) + "."
	case slices.ContainsFunc(r.Aside, func(a campaign.Aside) bool { return a.Class != wire.Costly }):
		return " No new failure was found."
	}
	return " No check fails."
}

// asideText says how some runs of the campaign in dir have failed, why that is no failure, and where one of
// them is. mark sets off the user's text.
func asideText(a campaign.Aside, dir string, mark func(string) string) string {
	text := strings.TrimSpace(fmt.Sprintf("%s failed in %s %s", mark(strconv.Quote(a.Key)), plural.Of(a.Runs, "run"), quote.Line(a.Why)))
	if fate, ok := overrunFates[a.Class]; ok {
		text = fmt.Sprintf("%s passed the limit of cost %s, and %s", plural.Of(a.Runs, "run"), mark(quote.Line(a.Key)), fate)
		text = strings.TrimSpace(text + " " + quote.Line(a.Why))
	}
	if a.File != "" {
		text += "; kept: " + mark(near(filepath.Join(dir, filepath.FromSlash(a.File))))
	}
	return text
}

// overrunFates say what has become of runs that have passed the limit of cost.
var overrunFates = map[wire.Class]string{wire.Costly: "went on to the end", wire.Cut: "ended there"}

func asIs(text string) string { return text }
