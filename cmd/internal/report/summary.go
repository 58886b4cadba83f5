package report

import (
	"fmt"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// Summary has a line for each of several fuzz functions, and counts them.
func Summary(all []*fuzzing.Tally, interrupted bool) doc.Report {
	return func(d *doc.Document) {
		if d.Markdown {
			d.Line("%s.", tally(all, interrupted))
		} else {
			defer d.Line("%s", tally(all, interrupted))
			d.Line("")
			d.Table("STATUS\tPACKAGE\tFUNCTION\tSEARCH")
		}
		for _, fn := range all {
			word, detail := statusOf(fn)
			search := doc.F("%s in %v", plural.Of(fn.Runs, "run"), fn.Elapsed.Round(100*time.Millisecond)).If(detail != "", ": %s", doc.Name(detail))
			if d.Markdown {
				d.Item("%s: %s, %s", word, functionName(fn), search)
			} else {
				d.Row("%s\t%s\t%s\t%s", word, fn.Package, fn.Target, search)
			}
		}
	}
}

// The shares of a comment, in bytes, if it is on several fuzz functions.
const (
	longestSummary = doc.MaxIssue / 4
	longestTurn    = doc.MaxIssue / 2
)

// Comments joins the summary of several fuzz functions and their own comments into one. If it has no room for all,
// those of the functions that have failed come first.
func Comments(all []*fuzzing.Tally, interrupted bool, comments map[*fuzzing.Tally]string) string {
	const leftOut = "\nThe reports of %s are left out, because they are too long for a comment.\n"
	text := doc.MarkdownWithin(longestSummary, Summary(all, interrupted))
	room := doc.MaxIssue - len(text) - 2*len(leftOut)
	commented := ordered.Filter(all, func(fn *fuzzing.Tally) bool { return comments[fn] != "" })
	sections := map[*fuzzing.Tally]string{}
	for _, failed := range []bool{true, false} {
		for _, fn := range commented {
			section := "\n" + doc.Markdown(func(d *doc.Document) { d.Section("%s", functionName(fn)) }) + "\n" + comments[fn]
			if fn.Failed() == failed && len(section) <= room {
				sections[fn], room = section, room-len(section)
			}
		}
	}
	for _, fn := range commented {
		text += sections[fn]
	}
	if n := len(commented) - len(sections); n > 0 {
		text += fmt.Sprintf(leftOut, plural.Of(n, "fuzz function"))
	}
	return text
}

func functionName(fn *fuzzing.Tally) doc.Phrase {
	return doc.F("%s of %s", doc.Code(fn.Target), doc.Code(fn.Package))
}

// The statuses of a fuzz function.
const (
	statusOK     = "ok"
	statusFail   = "FAIL"
	statusError  = "ERROR"
	statusUnsure = "INCONCLUSIVE"
	statusNotRun = "not run"
)

// statusOf returns the outcome in a word, and in one line of the user's text.
func statusOf(fn *fuzzing.Tally) (word, detail string) {
	switch {
	case fn.Error != "":
		line, _, _ := strings.Cut(fn.Error, "\n")
		return statusError, line
	case fn.Failed():
		return statusFail, strings.Join(fn.Failures, "; ")
	case fn.Verdict == verdict.Inconclusive:
		return statusUnsure, strings.Join(fn.Doubts, "; ")
	case fn.Runs == 0:
		return statusNotRun, ""
	case fn.Unchecked:
		return statusOK, "the harness has no clients and no checks"
	case fn.Undecided > 0:
		return statusOK, fmt.Sprint(fn.Undecided, " not decided")
	}
	return statusOK, ""
}

// tally counts the functions by status: "3 fuzz functions: 2 ok, 1 failed".
func tally(all []*fuzzing.Tally, interrupted bool) doc.Phrase {
	count := map[string]int{}
	for _, fn := range all {
		word, _ := statusOf(fn)
		count[word]++
	}
	var parts []string
	for _, s := range [][2]string{{statusOK, "ok"}, {statusFail, "failed"}, {statusUnsure, "inconclusive"}, {statusError, "with an error"}, {statusNotRun, "not run"}} {
		if n := count[s[0]]; n > 0 {
			parts = append(parts, fmt.Sprint(n, " ", s[1]))
		}
	}
	return doc.F("%s: %s", plural.Of(len(all), "fuzz function"), strings.Join(parts, ", ")).If(interrupted, " (interrupted)")
}
