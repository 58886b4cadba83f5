package main

import (
	"context"
	"flag"
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/bench/shrink"
	"github.com/ijongo/ijongo/bench/steer"
)

// finds replaces inputs of the benchmark of shrinking by what the search first finds today.
func finds(flags *flag.FlagSet) action {
	s := &steering{parallel: 1, first: 1001}
	flags.StringVar(&s.dir, "dir", ".ijongo/finds", "keep builds and timelines in `DIR`")
	flags.DurationVar(&s.Limit, "cpu", 5*time.Minute, "go on to the next seed after `D` of CPU time")
	flags.IntVar(&s.seeds, "seeds", 5, "give up after `N` seeds")
	only := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, _ string) error {
		missing, err := chooseFailures(only)
		if err != nil {
			return err
		}
		s.origin = here(ctx)
		for n := range uint64(s.seeds) {
			if missing, err = s.find(ctx, missing, s.first+n); err != nil || len(missing) == 0 {
				return err
			}
		}
		return fmt.Errorf("no find of %s (raise -cpu or -seeds)", namesOf(missing))
	}
}

// find searches with one seed, and returns the failures that it has not found.
func (s *steering) find(ctx context.Context, failures []shrink.Failure, seed uint64) ([]shrink.Failure, error) {
	var jobs []steer.Job
	for _, f := range failures {
		i := slices.IndexFunc(jobs, func(j steer.Job) bool { return j.Subject.Name == f.Subject.Name })
		if i < 0 {
			i, jobs = len(jobs), append(jobs, s.job(f.Subject, steer.Default, seed))
			jobs[i].Subject.Bugs, jobs[i].Scenarios = nil, map[string]string{}
		}
		jobs[i].Subject.Bugs = append(jobs[i].Subject.Bugs, f.Bug)
		jobs[i].Scenarios[f.Bug.Name] = f.Input("")
	}
	if err := s.runAll(ctx, jobs); err != nil {
		return nil, err
	}
	records, err := s.load()
	records = records.For(jobs)
	return slices.DeleteFunc(failures, func(f shrink.Failure) bool {
		found := slices.ContainsFunc(records, func(r steer.Record) bool { _, ok := r.First[f.Bug.Name]; return ok })
		if found {
			fmt.Printf("%s: seed %d\n", f.Input(""), seed)
		}
		return found
	}), err
}
