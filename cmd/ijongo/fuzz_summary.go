package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/flake/format"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/verdict"
	"github.com/ijongo/ijongo/internal/command/fuzzing"
)

// A summaryRecord is what -json says of several fuzz functions.
type summaryRecord struct {
	Targets     []*fuzzing.Tally
	Interrupted bool
}

// summarize prints the result of several fuzz functions, and returns what
// makes the exit code. One that could not be searched outweighs a failure.
func (f *fuzzFlags) summarize(all []*fuzzing.Tally, comments map[*fuzzing.Tally]string, interrupted bool, stdout io.Writer) (err error) {
	switch {
	case f.json:
		err = format.JSON{W: stdout}.Line("summary", summaryRecord{all, interrupted})
	case f.markdown:
		_, err = io.WriteString(stdout, markdownSummary(all, comments, interrupted))
	default:
		_, err = io.WriteString(stdout, textSummary(all, interrupted))
	}
	switch {
	case err != nil:
		return err
	case slices.ContainsFunc(all, func(fn *fuzzing.Tally) bool { return fn.Error != "" }):
		return &exitError{Code: 2}
	}
	var v verdict.Verdict
	for _, fn := range all {
		v = v.And(fn.Verdict)
	}
	return exitBy(v)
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

func effort(fn *fuzzing.Tally) string {
	return fmt.Sprintf("%s in %v", plural.Of(fn.Runs, "run"), fn.Elapsed.Round(100*time.Millisecond))
}

// tally counts the functions by status: "3 fuzz functions: 2 ok, 1 failed".
func tally(all []*fuzzing.Tally, interrupted bool) string {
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
	text := plural.Of(len(all), "fuzz function") + ": " + strings.Join(parts, ", ")
	if interrupted {
		text += " (interrupted)"
	}
	return text
}

func textSummary(all []*fuzzing.Tally, interrupted bool) string {
	var rows [][]string
	for _, fn := range all {
		word, detail := statusOf(fn)
		row := []string{word, fn.Package, fn.Target, effort(fn)}
		if detail != "" {
			row[3] += ": " + quote.Line(detail)
		}
		rows = append(rows, row)
	}
	var b strings.Builder
	columns(&b, []string{"STATUS", "PACKAGE", "FUNCTION", "SEARCH"}, rows)
	return "\n" + b.String() + tally(all, interrupted) + "\n"
}

// markdownSummary is one comment: a line for each function, and then the
// reports that say more than that line.
func markdownSummary(all []*fuzzing.Tally, comments map[*fuzzing.Tally]string, interrupted bool) string {
	var list, reports strings.Builder
	for _, fn := range all {
		word, detail := statusOf(fn)
		fmt.Fprintf(&list, "- %s: %s of %s, %s", word, quote.Code(fn.Target), quote.Code(fn.Package), effort(fn))
		if detail != "" {
			list.WriteString(": " + quote.Markdown(detail))
		}
		list.WriteString("\n")
		if report := comments[fn]; strings.Count(report, "\n") > 1 {
			fmt.Fprintf(&reports, "\n## %s of %s\n\n%s", quote.Code(fn.Target), quote.Code(fn.Package), report)
		}
	}
	return tally(all, interrupted) + ".\n\n" + list.String() + reports.String()
}
