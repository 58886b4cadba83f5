package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/cover/gotest"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/repro/stored"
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
// Each has a process of its own, as it may build with other versions, tags and variables.
func replayStored(ctx context.Context, files, with []string, env []string, stdout io.Writer) (worst int, err error) {
	program, err := os.Executable()
	if err != nil {
		return 0, err
	}
	for _, file := range files {
		args := []string{"replay", "-q"}
		for _, version := range with {
			args = append(args, "-with", version)
		}
		var printed bytes.Buffer
		cmd := exec.CommandContext(ctx, program, append(args, file)...)
		cmd.Env, cmd.Stdout, cmd.Stderr = env, &printed, &printed
		cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
		if err := cmd.Run(); ctx.Err() != nil {
			return 0, ctx.Err()
		} else if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) {
			return 0, err
		}
		code, word := cmd.ProcessState.ExitCode(), "ok  "
		if code != 0 {
			worst, word = max(worst, 1, min(code, 2)), "FAIL"
		}
		if _, err := fmt.Fprintf(stdout, "%s\t%s\n%s\n", word, near(file), indent(printed.String())); err != nil {
			return 0, err
		}
	}
	return worst, nil
}
