package main

import (
	"context"
	"flag"
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/shrink"
	"github.com/ijongo/ijongo/internal/base/ordered"
)

// finds replaces inputs of the benchmark of shrinking by what the search first finds today.
func finds(flags *flag.FlagSet) action {
	var r runner.Runner
	runnerFlags(flags, &r, ".ijongo/finds")
	cpu := flags.Duration("cpu", 5*time.Minute, "go on to the next seed after `D` of CPU time")
	seeds := flags.Uint64("seeds", 5, "give up after `N` seeds")
	only := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, _ string) error {
		missing, err := chooseFailures(only)
		if err != nil {
			return err
		}
		arm, err := runner.ArmNamed(runner.Default)
		if err != nil {
			return err
		}
		for n := range *seeds {
			like := runner.Job{Arm: arm, Seed: firstSeed + n, Limit: runner.Cost{CPU: cpu.Seconds()}}
			records, err := runJobs(ctx, &r, findJobs(like, missing))
			missing = stillMissing(missing, records)
			if err != nil || len(missing) == 0 {
				return err
			}
		}
		return fmt.Errorf("no find of %s (raise -cpu or -seeds)", namesOf(missing))
	}
}

// findJobs returns a job for each subject of the failures, which seeks those and writes their inputs.
func findJobs(like runner.Job, failures []shrink.Failure) (jobs []runner.Job) {
	for _, sought := range ordered.Groups(failures, func(f shrink.Failure) string { return f.Subject.Name }) {
		j := like
		j.Subject = sought[0].Subject
		j.Subject.Bugs, j.Scenarios = nil, map[string]string{}
		for _, f := range sought {
			j.Subject.Bugs = append(j.Subject.Bugs, f.Bug)
			j.Scenarios[f.Bug.Name] = f.Input()
		}
		jobs = append(jobs, j)
	}
	return jobs
}

// stillMissing prints the failures that have been found, and returns the others.
func stillMissing(failures []shrink.Failure, records runner.Records) (missing []shrink.Failure) {
	for _, f := range failures {
		if i := slices.IndexFunc(records, func(r runner.Record) bool { return r.Found(f.Bug.Name) }); i >= 0 {
			fmt.Printf("%s: seed %d\n", f.Input(), records[i].Seed)
		} else {
			missing = append(missing, f)
		}
	}
	return missing
}
