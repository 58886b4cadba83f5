package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"runtime"

	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/cmd/internal/command/mutants"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/flake/format"
	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket/cloud"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/internal/simulator/abi"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// mutantsFlags are the flags of ijongo mutants.
type mutantsFlags struct {
	search fuzzing.Search
	mutants.Options
	shard, url string
	failUnder  float64
	json, list bool
}

// defaultSample gives a score whose interval is at most ten points to each side.
const defaultSample = 100

func runMutants(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	f := mutantsFlags{search: fuzzing.New(checkoutSource(stderr))}
	operands, err := f.parse(args)
	if err != nil {
		return err
	}
	if err := f.prepare(ctx, operands); err != nil {
		return fmt.Errorf("ijongo mutants: %w", err)
	}
	c, err := f.search.Open(ctx)
	if err != nil {
		return err
	}
	defer c.Config.Folder.Close() // it only releases the lock
	printWarnings(stderr, c.Binary.Manifest.Warnings)
	printer := report.Mutants{Target: c.Target, Sources: c.Target.Sources(ctx)}
	if f.list {
		list, err := mutants.List(c, f.Options)
		return errors.Join(err, write(stdout, printer.List(list)))
	}
	if f.Store == nil {
		f.Store = bucket.Dir(c.Target.Dir)
	}
	f.Progress = progressOf(stderr)
	r, err := mutants.Run(ctx, c, f.Options)
	if err != nil {
		return err
	}
	printer.Locate(r.Verdicts)
	if f.json {
		err = format.JSON{W: stdout}.Line("mutants", r)
	} else {
		err = write(stdout, printer.Report(r))
	}
	if err != nil {
		return err
	}
	return f.verdict(r, c.Target.Logf)
}

func (f *mutantsFlags) parse(args []string) (operands []string, err error) {
	fs := newFlags("mutants")
	c, info := &f.search.Config, &f.search.Spec.Info
	targetFlags(fs, &f.search.Spec)
	fs.IntVar(&f.Sample, "n", defaultSample, "try a sample of `N` mutants; 0 means all mutants, and is the default with -time")
	fs.Func("only", "try only mutants whose name, kind, function or file:line matches `REGEXP`", func(text string) (err error) {
		if err := addRegexp(new(string), text); err != nil {
			return err
		}
		f.Only, err = regexp.Compile(text)
		return err
	})
	fs.StringVar(&info.Changed, "changed", "", "try only mutants in code that has changed since a git `REVISION`; also takes FILE.diff or MODULE@VERSION")
	fs.Uint64Var(&f.Seed, "seed", 1, "use seed `N`; the same seed gives the same sample and the same verdicts")
	fs.Uint64Var(&f.Execs, "execs", 0, fmt.Sprintf("try each mutant with `N` runs, after a search of the unchanged code (default %d for a cluster, otherwise %d)", engines.Cluster.Budget().Mutant, engines.Bytes.Budget().Mutant))
	fs.DurationVar(&f.Time, "time", 0, "stop after `D`, and report the results so far")
	fs.IntVar(&f.Workers, "workers", runtime.GOMAXPROCS(0), "try `N` mutants in parallel")
	fs.Lookup("workers").DefValue = "one per CPU"
	fs.StringVar(&f.Corpus, "corpus", "", "start from the runs saved in the campaign directory `DIR`, in order to reach more mutants")
	fs.StringVar(&f.search.Spec.Dir, "dir", "", "keep the build and the verdicts in `DIR` (default .ijongo/FuzzXxx+mutants beside the package)")
	fs.StringVar(&f.shard, "shard", "", "try only part `I/N` of the sample; run the command without -shard afterwards for the whole report")
	fs.StringVar(&f.url, "store", "", "keep the verdicts in the store at `URL`, which shards can share: file:///DIR or s3://BUCKET/PREFIX")
	fs.BoolVar(&info.Race, "race", false, "build the servers of a cluster with the race detector, which notices dropped locks")
	fs.StringVar(&info.Date, "date", abi.FixedDate, "start the clock of a simulated cluster at `DATE`, YYYY-MM-DD or RFC 3339")
	fs.DurationVar(&c.Timeout, "timeout", c.Timeout, "count a run that takes longer than `D` as a hang")
	setFlag(fs, &info.Set)
	knownFlag(fs, &c.Which.Known)
	fs.Float64Var(&f.failUnder, "fail-under", 0, "exit with 1 if the score is below `PERCENT`")
	fs.BoolVar(&f.json, "json", false, "print the report as one line of JSON")
	fs.BoolVar(&f.Again, "again", false, "discard the saved verdicts, for example after changing a file outside testdata that the harness reads")
	fs.BoolVar(&f.list, "list", false, "print the sample without trying it")
	err = parseFlags(fs, args)
	if given := givenFlags(fs); given["time"] && !given["n"] {
		f.Sample = 0
	}
	return fs.Args(), err
}

// prepare checks the command line, and opens the store.
func (f *mutantsFlags) prepare(ctx context.Context, args []string) error {
	s := &f.search
	if err := takePackage(&s.Spec, args); err != nil {
		return err
	}
	if _, err := simulator.ParseDate(s.Spec.Info.Date); err != nil {
		return fmt.Errorf("-date: %w", err)
	}
	switch {
	case f.Sample < 0:
		return fmt.Errorf("-n %d (write a number of mutants, or 0 for all)", f.Sample)
	case !(0 <= f.failUnder && f.failUnder <= 100):
		return fmt.Errorf("-fail-under %v (write a percentage from 0 to 100)", f.failUnder)
	case f.Time < 0:
		return errors.New("-time must not be negative")
	case s.Config.Timeout <= 0:
		return errors.New("-timeout must be positive, since a mutant may never end")
	case f.shard != "" && f.failUnder > 0:
		return errors.New("-fail-under needs the whole sample (run the shards without it, and then the command without -shard)")
	case f.shard != "" && f.Again:
		return errors.New("-again would discard the verdicts of other shards (give the shards a new -store or -dir)")
	case f.list && f.json:
		return errors.New("-list prints text (leave out -json)")
	}
	s.Spec.Mutants, s.Spec.Suffix, s.Config.Workers = true, "+mutants", f.Workers
	f.Version, _ = versions(buildInfo())
	if err := errors.Join(f.openShard(ctx), s.Check()); err != nil {
		return err
	}
	return s.Prepare(ctx)
}

func (f *mutantsFlags) openShard(ctx context.Context) (err error) {
	if f.shard != "" {
		id, err := shard.Parse(f.shard)
		if err != nil {
			return fmt.Errorf("-shard %s: %w", quote.Line(f.shard), err)
		}
		f.Shard, f.Shards, f.search.Spec.Campaign = id.Index, id.Count, fmt.Sprint("shard-", id.Index)
	}
	if f.url == "" {
		return nil
	}
	if f.Store, err = cloud.Open(ctx, f.url); err != nil {
		return err
	}
	return cloud.HideSecrets()
}

// verdict returns what makes the exit code. Survivors alone fail nothing.
func (f *mutantsFlags) verdict(r *mutants.Report, logf func(string, ...any)) error {
	a := verdict.Account{Runs: 1, Failures: len(r.Failures)}
	switch {
	case r.Interrupted:
		a.Untested++
		logf("interrupted; the verdicts are saved, and the same command continues")
	case r.Sample > 0 && len(r.Verdicts) == 0 && f.Shard <= r.Sample:
		a.Untested++
		logf("inconclusive: no mutant was judged (give it more -time, or fewer -execs)")
	case f.failUnder > 0 && len(r.Verdicts) < r.Sample:
		a.Untested++
		logf("inconclusive: -fail-under needs the whole sample, and has %d of %s (run the command again, or give it more -time or a smaller -n)", len(r.Verdicts), plural.Of(r.Sample, "verdict"))
	case r.Score.Judged > 0 && r.Score.Percent < f.failUnder:
		a.Failures++
		logf("the score of %.1f %% is below -fail-under %v", r.Score.Percent, f.failUnder)
	}
	return exitBy(a.Verdict())
}
