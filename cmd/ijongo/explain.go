package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/report/explanation"
)

func runExplain(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	arg, flags := newInputArg("explain", stderr)
	runs := flags.Int("n", 0, "use up to `N` runs to measure each failure rate (default 200, or 20 for a cluster)")
	long := flags.Bool("long", false, "also print all suspects and a sequence diagram, and for a cluster the failure rates with other seeds and the history of the values involved")
	limit := flags.Duration("time", 5*time.Minute, "stop after `D`, not counting the build, and print what is known so far; 0 is no limit")
	out := printer{Writer: stdout}
	out.flag(flags)
	flags.BoolVar(&arg.Whole, "all", false, fmt.Sprintf("like -long, but with the whole diagram; of a cluster, -long shows only state changes, %d lines after each step, and the last %d lines", explanation.FirstRows, explanation.LastRows))
	files := explainFileFlags(flags)
	if err := arg.parse(argv); err != nil {
		return err
	}
	if *runs < 0 {
		return fmt.Errorf("ijongo explain: -n %d (at least 1)", *runs)
	}
	if *limit < 0 {
		return fmt.Errorf("ijongo explain: -time %v (write a positive duration, such as 2m, or 0 for no limit)", *limit)
	}
	files, err := files.wanted(flags.Arg(0))
	if err != nil {
		return err
	}
	if out.json && files.takeStdout() {
		return errors.New("ijongo explain: -json already writes to standard output (give -html or -markdown a file)")
	}
	file, err := arg.read(ctx)
	if err != nil {
		return err
	}
	progress := progressOf(stderr)
	*long = *long || arg.Whole
	var report *explain.Report
	in, err := stored.Open(ctx, file, arg.Options)
	switch {
	case err == nil:
		defer in.Close()
		report, err = explain.Of(ctx, in, explain.Options{
			Runs: *runs, Long: *long || files.needStudy(), Time: *limit, AsWritten: arg.Whole || out.json, ForPrograms: out.json,
			Progress: func(doing string, runs int) { progress(fmt.Sprintf("run %d: %s", runs, doing)) },
		})
	case ctx.Err() != nil:
		report, err = explain.Unreproduced(ctx, file)
	}
	if errors.Is(err, explain.ErrPasses) {
		return fmt.Errorf("ijongo explain: %s does not fail (ijongo replay -n 100 says whether it ever does)", flags.Arg(0))
	} else if err != nil {
		return err
	}
	switch {
	case files.takeStdout():
	case out.json:
		err = out.print("explanation", report.Record(), "")
	case *long || !report.Reproduced():
		err = write(stdout, explanation.Long(report, arg.Whole))
	default:
		err = write(stdout, explanation.Screen(report, "More: add -long, -html FILE or -markdown FILE to this command."))
	}
	if err == nil && !report.Reproduced() {
		return withCode(2, files.write(report, stdout))
	}
	if err != nil || len(files) == 0 {
		return err
	}
	command, _ := versions(buildInfo())
	if err := report.AddDetails(ctx, in, command); err != nil {
		return err
	}
	return files.write(report, stdout)
}
