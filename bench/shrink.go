package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/isolate"
	"github.com/ijongo/ijongo/cmd/bench/shrink"
)

// A shrinkage is a measurement of one command's ijongo minimize.
type shrinkage struct {
	source
	dir     string // has a directory for each source
	limit   time.Duration
	again   bool
	explain bool
}

// shrinking measures the failures that its directory lacks, and prints all that is there.
func shrinking(flags *flag.FlagSet) action {
	var s shrinkage
	flags.StringVar(&s.dir, "dir", ".ijongo/shrink", "keep results and their scenarios in `DIR`")
	flags.StringVar(&s.commit, "commit", "", "measure the `REVISION` of git, from bc3f1db8 on (default the checkout)")
	flags.StringVar(&s.command, "ijongo", "", "run the command `FILE`, which was built from that source (default a new build)")
	flags.DurationVar(&s.limit, "cpu", 90*time.Second, "let a failure be shrunk for `D` of CPU time")
	flags.BoolVar(&s.again, "again", false, "also measure what has a result")
	flags.BoolVar(&s.explain, "explain", false, "write what ijongo explain says of each result to NAME.txt beside it")
	report := flags.Bool("report", false, "only print what has been measured")
	only := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, _ string) error {
		if isolate.Inside() {
			return runShrinkTask(ctx)
		}
		failures, err := chooseFailures(only)
		if err != nil {
			return err
		}
		if flags.NArg() > 0 || s.limit < 5*time.Second {
			return errors.New("shrink takes only flags, and -cpu must be at least 5s")
		}
		if s.dir, err = filepath.Abs(s.dir); err != nil {
			return err
		}
		if !*report {
			err = s.measureAll(ctx, failures)
		}
		return errors.Join(err, s.print(failures))
	}
}

// chooseFailures returns the failures whose names match.
func chooseFailures(only *regexp.Regexp) ([]shrink.Failure, error) {
	chosen := slices.DeleteFunc(slices.Clone(shrink.Failures), func(f shrink.Failure) bool { return !only.MatchString(f.Name) })
	if len(chosen) == 0 {
		return nil, fmt.Errorf("-only %s matches no failure (there are %s)", only, namesOf(shrink.Failures))
	}
	return chosen, nil
}

func namesOf(failures []shrink.Failure) string {
	var names []string
	for _, f := range failures {
		names = append(names, f.Name)
	}
	return strings.Join(names, ", ")
}

// measureAll goes on past an error of one failure, as the others take long.
func (s *shrinkage) measureAll(ctx context.Context, failures []shrink.Failure) (err error) {
	if err := s.checkOut(ctx, s.dir); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(s.root)) }()
	for _, f := range failures {
		if failed := s.measure(ctx, f); ctx.Err() != nil {
			return errors.New("interrupted (the same command resumes)")
		} else if failed != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", f.Name, failed))
		}
	}
	return err
}

// measure stores the result of a failure, unless there is one of the same limit.
func (s *shrinkage) measure(ctx context.Context, f shrink.Failure) error {
	results := store(filepath.Join(s.dir, s.name))
	var r shrink.Result
	has, err := results.load(f.Name+".json", &r)
	if err != nil {
		return err
	}
	has = has && !s.again && r.Limit == s.limit.Seconds() && r.Unmeasured == ""
	if has && !s.explain {
		return nil
	}
	j := shrink.Job{Failure: f, Command: s.command, Limit: s.limit, Out: filepath.Join(string(results), f.Name), Input: f.Input()}
	if j.Dir, err = s.harness(ctx, f.Subject.Build); err != nil {
		return err
	}
	if !has {
		if r, err = (shrinkTask{Job: j}).run(ctx); err != nil {
			return err
		}
		r.Commit, r.Machine = s.origin.Commit, s.origin.Machine
		fmt.Fprintf(os.Stderr, "%s %s | %v\n", time.Now().Format(time.TimeOnly), f.Name, &r)
		err = results.save(f.Name+".json", r)
	}
	switch {
	case err != nil:
	case r.Unmeasured != "" && s.commit == "":
		err = fmt.Errorf("%s (replace %s with a new find of ijongo fuzz -shrink off)", r.Unmeasured, f.Input())
	case r.Unmeasured == "" && s.explain:
		_, err = shrinkTask{Job: j, Explain: true}.run(ctx)
	}
	return err
}

// print prints a table with a column for each source that has results.
func (s *shrinkage) print(failures []shrink.Failure) error {
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return err
	}
	var columns []shrink.Column
	for _, e := range slices.DeleteFunc(entries, func(e os.DirEntry) bool { return !e.IsDir() }) {
		c := shrink.Column{Name: e.Name(), Results: map[string]*shrink.Result{}}
		for _, f := range failures {
			r := new(shrink.Result)
			if has, err := store(filepath.Join(s.dir, c.Name)).load(f.Name+".json", r); err != nil {
				return err
			} else if has {
				c.Results[f.Name] = r
			}
		}
		if len(c.Results) > 0 {
			columns = append(columns, c)
		}
	}
	if len(columns) == 0 {
		return fmt.Errorf("%s has no results", s.dir)
	}
	_, err = fmt.Print(shrink.Table(failures, columns))
	return err
}

// A shrinkTask is a job for namespaces of its own, in which no process escapes the accounting.
type shrinkTask struct {
	Job     shrink.Job
	Explain bool // instead of running it
}

func (t shrinkTask) run(ctx context.Context) (shrink.Result, error) {
	return isolate.Call[shrink.Result](ctx, "shrink", t)
}

func runShrinkTask(ctx context.Context) error {
	return isolate.Serve(func(t shrinkTask) (shrink.Result, error) {
		if t.Explain {
			return shrink.Result{}, t.Job.Explain(ctx)
		}
		return t.Job.Run(ctx)
	})
}
