package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/ijongo/ijongo/internal/failure/explain"
)

func runExplain(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	arg, flags := newInputArg("explain", stderr)
	runs := flags.Int("n", 0, "make up to `N` runs for each failure rate (default 200, or 20 for a simulated cluster)")
	flags.BoolVar(&arg.Whole, "all", false, fmt.Sprintf("print everything, not only state changes, %d lines after each event, and the last %d", explain.FirstRows, explain.LastRows))
	files := explainFileFlags(flags)
	if err := arg.parse(argv); err != nil {
		return err
	}
	if *runs < 0 {
		return fmt.Errorf("ijongo explain: -n %d (at least 1)", *runs)
	}
	files, err := files.wanted(flags.Arg(0))
	if err != nil {
		return err
	}
	in, err := arg.open(ctx)
	if err != nil {
		return err
	}
	defer in.Close()
	report, err := explain.Of(ctx, in, explain.Options{Runs: *runs, Progress: explainProgress(in.Target.Logf)})
	if errors.Is(err, explain.ErrPasses) {
		return fmt.Errorf("ijongo explain: %s does not fail (ijongo replay -n 100 says whether it ever does)", flags.Arg(0))
	} else if err != nil {
		return err
	}
	if !files.takeStdout() {
		if err := report.WriteText(stdout, arg.Whole); err != nil || len(files) == 0 {
			return err
		}
	}
	command, _ := versions(buildInfo())
	if err := report.AddDetails(ctx, in, command); err != nil {
		return err
	}
	return files.write(report, stdout)
}

// explainProgress returns a function that logs what is being done, every few seconds.
func explainProgress(logf func(string, ...any)) func(doing string, runs int) {
	const every = 3 * time.Second
	last := time.Now()
	return func(doing string, runs int) {
		if time.Since(last) >= every {
			last = time.Now()
			logf("run %d: %s", runs, doing)
		}
	}
}
