package main

import (
	"context"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/flake"
	"github.com/ijongo/ijongo/internal/repro/stored"
)

// replayDiff prints the first decision in which two runs differ.
func replayDiff(ctx context.Context, in *stored.Input, stdout io.Writer) error {
	turns, d, err := in.Diff(ctx)
	if err != nil {
		return err
	}
	if d != nil {
		return printFound(stdout, "the runs diverge on machine %s. In their last common scheduling step,\n%sthen in one run\n%sand in the other\n%s",
			d.Process, describeTurn(d.Last), describeTurn(d.One), describeTurn(d.Other))
	}
	_, err = fmt.Fprintf(stdout, "ok: both runs are the same, all %d turns\n", turns)
	return err
}

func describeTurn(t *flake.Turn) string {
	if t == nil {
		return "  it does not run\n"
	}
	text := fmt.Sprintf("  at %.6f s goroutine %s resumes in\n", t.At.Seconds(), t.Goroutine)
	for _, f := range t.Stack {
		text += "    " + f.Func + " " + f.Pos + "\n"
	}
	return text
}
