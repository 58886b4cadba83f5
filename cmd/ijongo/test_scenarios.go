package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/cover/gotest"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/repro/stored"
	"github.com/ijongo/ijongo/simulator"
)

// storedFailures returns the failures that ijongo test replays, and names the files that it skips.
func storedFailures(ctx context.Context, a *gotest.Args, stderr io.Writer) ([]string, error) {
	files, strays, err := stored.List(ctx, a.Packages, a.Value("run"), a.Value("skip"))
	for _, file := range strays {
		logTo(stderr, "skipped %s: only testdata/scenarios/FuzzXxx/NAME%s is replayed (move it there, or run %s)",
			quote.Line(near(file)), campaign.ScenarioExt, selfCommand("replay", pathArg(file)))
	}
	return files, err
}

// replayStored replays stored failures as regression tests, and returns the worst exit code.
func replayStored(ctx context.Context, files, with []string, stdout io.Writer) (worst int, err error) {
	args := []string{"-q"}
	for _, version := range with {
		args = append(args, "-with", version)
	}
	for _, file := range files {
		var printed bytes.Buffer
		err := runReplay(ctx, append(args, file), &printed, &printed)
		if errors.Is(err, simulator.ErrPlatform) {
			return 0, err
		}
		code, word := exitCode(ctx, err, &printed, &printed), "ok  "
		if ctx.Err() != nil {
			return 0, ctx.Err()
		}
		if code != 0 {
			worst, word = max(worst, code), "FAIL"
		}
		if _, err := fmt.Fprintf(stdout, "%s\t%s\n%s\n", word, near(file), indent(printed.String())); err != nil {
			return 0, err
		}
	}
	return worst, nil
}
