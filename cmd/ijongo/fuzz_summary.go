package main

import (
	"io"
	"slices"

	"github.com/ijongo/ijongo/flake/format"
	"github.com/ijongo/ijongo/internal/base/verdict"
	"github.com/ijongo/ijongo/internal/command/fuzzing"
	"github.com/ijongo/ijongo/internal/report"
	"github.com/ijongo/ijongo/internal/report/doc"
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
		err = write(stdout, report.Comments(all, interrupted, comments))
	default:
		err = write(stdout, doc.Text(report.Summary(all, interrupted)))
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
