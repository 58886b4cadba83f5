package main

import (
	"context"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/figure"
	"github.com/ijongo/ijongo/cmd/internal/command/mutants"
	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// scoring scores the harness of hashicorp/raft with ijongo mutants, in an empty directory each time.
// Two known bugs remain in raft, so a mutant may seem to be caught when one of them has failed the run.
// testdata/survivors.tsv has model-labelled reasons why mutants survive.
func scoring(flags *flag.FlagSet) action {
	checks := []string{"data", "all"}
	listFlag(flags, &checks, "checks", "score the harness with the values in `LIST` of its setting checks", "")
	workers := flags.String("j", "2", "judge `N` mutants at once")
	sample := flags.String("n", "100", "judge `N` mutants")
	out := flags.String("dir", ".ijongo/mutants", "write each report to `DIR`, as JSON")
	save := flags.Bool("save", false, "write the mutants that need a fault to "+figure.CaughtFile+", for the figure mutants")
	return withCommand(func(ctx context.Context, dir, ijongo string) error {
		var caught []string
		for _, value := range checks {
			args := slices.Concat([]string{"mutants", "-dir", filepath.Join(dir, value), "-n", *sample, "-workers", *workers}, figure.MutantFlags(value))
			if _, err := command(ctx, ".", ijongo, append(args, "-list")...); err != nil { // the build does not count
				return err
			}
			r, cpu, err := score(ctx, ijongo, append(args, "-json"))
			if err != nil {
				return err
			}
			fmt.Printf("checks=%-4s  %d of %d caught (%.0f to %.0f %%), %d of them with faults; %d not noticed, %d never reached; %s without a mutant; %.0f CPU s\n",
				value, r.Score.Caught, r.Score.Judged, r.Score.Low, r.Score.High, r.NeedFault.Caught,
				len(r.With(mutants.NotNoticed)), len(r.With(mutants.NeverReached)), failuresOf(r), cpu)
			if err := store(*out).save(value+".json", r); err != nil {
				return err
			}
			for _, v := range r.With(mutants.Caught) {
				if line := v.Name + "\t" + v.Changed + "\n"; value == figure.MutantChecks {
					caught = append(caught, line)
				}
			}
		}
		if !*save {
			return nil
		}
		slices.Sort(caught)
		return wholefile.Write(figure.CaughtFile, []byte(strings.Join(caught, "")), 0o644)
	})
}

// score returns the report of ijongo mutants, and its CPU seconds.
func score(ctx context.Context, ijongo string, args []string) (*mutants.Report, float64, error) {
	out, cpu, err := timeCommand(ctx, ".", ijongo, args...)
	if broken(err) {
		return nil, 0, err
	}
	r := new(mutants.Report)
	return r, cpu.Seconds(), decodeLines(out, "mutants", r)
}

func failuresOf(r *mutants.Report) string {
	var keys []string
	for _, f := range r.Failures {
		keys = append(keys, f.Key)
	}
	return fmt.Sprintf("failures %q", keys)
}
