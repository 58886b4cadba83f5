package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strconv"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/internal/base/plural"
)

func runReplay(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	arg, flags := newInputArg("replay", stderr)
	arg.searchFlags()
	n := flags.Int("n", 1, "repeat the run `N` times, and print how often it fails and whether all timelines are the same")
	diff := flags.Bool("diff", false, "run a cluster twice, and print where the two runs first differ")
	flags.BoolVar(&arg.Whole, "all", false, "print a cluster's whole timeline, including repetitive lines")
	seeds := otherSeedsFlag(flags)
	rate := flags.Bool("rate", false, "only count how many other seeds make a scenario fail, and print the result as its \"fails\" line")
	run := flags.String("run", "", "if FILE is a directory, use the harness whose name matches `REGEXP`")
	quiet := flags.Bool("q", false, "print only the verdict, without the timeline")
	stop, out := stopFlags(flags), printer{Writer: stdout}
	out.flag(flags)
	switch err := arg.parse(argv); {
	case err != nil:
		return err
	case *n < 1:
		return fmt.Errorf("ijongo replay: -n %d (at least 1)", *n)
	case *rate && *seeds == stored.NoOtherSeeds:
		return errors.New("ijongo replay: -rate and -seeds none (a rate needs other seeds)")
	case *diff && *rate:
		return errors.New("ijongo replay: -diff and -rate (write one of them)")
	case out.json && stop.Machine != "":
		return errors.New("ijongo replay: -debug and -json (write one of them)")
	case *seeds == 0 && givenFlags(flags)["seeds"]:
		logTo(stderr, "-seeds 0 means the default (for no other seed, write -seeds none)")
	case *diff && (*n > 1 || *seeds > 0):
		logTo(stderr, "-diff makes two runs, whatever -n and -seeds say")
	case *rate && *n > 1:
		logTo(stderr, "-rate runs each seed once, whatever -n says (-seeds says how many)")
	}
	if err := checkStop(flags, stop); err != nil {
		return err
	}
	arg.Judges = true
	in, err := openReplay(ctx, arg, *run)
	if err != nil {
		return err
	}
	defer in.Close()
	switch {
	case stop.Machine != "":
		return replayDebug(ctx, in, *stop, out)
	case *diff:
		return replayDiff(ctx, in, out)
	case *rate:
		return replayRate(ctx, in, *seeds, out)
	}
	r, err := in.Replay(ctx, *n, *seeds, !*quiet)
	if err != nil {
		return err
	}
	if in.Engine.Style().Timeline == engine.Lines && !arg.Whole && !out.json {
		r.Timeline = report.FoldRepetitions(r.Timeline, r.Records())
	}
	switch {
	case r.Verdict == nil:
		return printOutcome(ctx, out, in, r.Outcome, in.AccountOf(r.Outcome), repeated(r.Repeated, *n)+caveatOf(r.Outcome))
	case r.Diverged:
		r.Timeline = append(r.Timeline, fmt.Sprintf("this timeline and the verdict below come from different runs, because the same seed did not give the same run twice (%s shows where they diverge)",
			arg.command(in.Path, "replay", "-diff")))
	}
	var more string
	if r.Repeated != nil {
		more = "with its own seed it " + repeated(r.Repeated, *n)
	}
	if err := printVerdict(ctx, out, in, r.Verdict, r.Timeline, more); err != nil || !r.Guessed || len(arg.Aims)+len(arg.With) > 0 {
		return err
	}
	logTo(stderr, "this pass proves little, because a byte input does not record the -aim flags and the machines of its search "+
		"(if it was found with -aim, repeat that flag; if the harness had other machines, restore them; if the bug is fixed, keep it as a scenario: %s)",
		arg.command(in.Path, "convert"))
	return nil
}

// otherSeedsFlag is the flag -seeds. Its value 0 has always been the default, so none needs a word.
func otherSeedsFlag(fs *flag.FlagSet) *int {
	seeds := new(int)
	const usage = "try `N` other seeds, or none, before reporting that a scenario passes (0 is the default: 20 to 100, or ten times that for nodes, depending on how often it used to fail)"
	fs.Func("seeds", usage, func(text string) error {
		switch n, err := strconv.ParseInt(text, 0, 0); {
		case text == "none":
			*seeds = stored.NoOtherSeeds
		case err != nil || n < 0:
			return errors.New("not a number of seeds (write at least 1, or none)")
		default:
			*seeds = int(n)
		}
		return nil
	})
	return seeds
}

// openReplay opens the argument of replay: an input, or a package.
func openReplay(ctx context.Context, arg *inputArg, run string) (*stored.Input, error) {
	switch name := arg.fs.Arg(0); {
	case stored.IsPackage(arg.Source, name):
		return stored.Open(ctx, stored.Package(name, run), arg.Options)
	case run != "":
		return nil, fmt.Errorf("ijongo replay: -run is for the directory of a package, and %s is not a directory", name)
	}
	return arg.open(ctx)
}

// repeated says how often a run fails, and whether its timeline is always the same. all may be nil.
func repeated(all *process.Repeated, n int) string {
	if all == nil {
		return ""
	}
	text := fmt.Sprintf("fails in %d of %s", all.Hits, plural.Of(n, "run"))
	switch all.Timelines {
	case 0:
	case 1:
		text += ", with the same timeline in all"
	default:
		text += fmt.Sprintf(", with %d different timelines", all.Timelines)
	}
	return text + "\n"
}

// A rateRecord is what -json says of replay -rate.
type rateRecord struct{ Fails, Seeds int }

// replayRate prints with how many other seeds a scenario fails as it expects.
func replayRate(ctx context.Context, in *stored.Input, seeds int, out printer) error {
	if in.Scenario == nil {
		return fmt.Errorf("ijongo replay: -rate is for a scenario, and %s is not a scenario (-n repeats any input)", in.Path)
	}
	rate, err := in.SeedRate(ctx, seeds)
	if err != nil {
		return err
	}
	if rate.Hits > 0 {
		record := rateRecord{rate.Hits, rate.Runs}
		return cmp.Or(out.print("rate", record, fmt.Sprintf("fails %d of %d\n", rate.Hits, rate.Runs)), error(errFound))
	}
	failure := "the failure that the scenario expects"
	if in.Scenario.Expect == "" {
		failure = "a failure"
	}
	in.Target.Logf("none of %s gives %s", plural.Of(rate.Runs, "other seed"), failure)
	v, err := in.JudgeScenario(ctx, rate.Runs) // perhaps it no longer applies
	if err != nil {
		return err
	}
	return printVerdict(ctx, out, in, v, nil, "")
}

// A diffRecord is what -json says of replay -diff.
type diffRecord struct {
	Turns      int
	Divergence *stored.Divergence `json:",omitempty"`
}

// replayDiff prints the first decision in which two runs differ.
func replayDiff(ctx context.Context, in *stored.Input, out printer) error {
	turns, d, err := in.Diff(ctx)
	if err != nil {
		return err
	}
	record := diffRecord{turns, d}
	if d == nil {
		return out.print("diff", record, fmt.Sprintf("ok: both runs are the same, all %d turns\n", turns))
	}
	text := fmt.Sprintf("the runs diverge on machine %s. In their last common scheduling step,\n%sthen in one run\n%sand in the other\n%s",
		d.Process, describeTurn(d.Last), describeTurn(d.One), describeTurn(d.Other))
	return cmp.Or(out.print("diff", record, text), error(errFound))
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
