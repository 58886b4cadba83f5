package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/bench/rig"
	"github.com/ijongo/ijongo/bench/steer"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/rewrite/module"
	"golang.org/x/sync/errgroup"
)

// A steering is a measurement of the steered search: one figure, or a part of it.
type steering struct {
	steer.Figure
	subjects []steer.Subject
	dir      string
	first    uint64
	seeds    int
	parallel int
	current  []string // arms whose records of other commits do not count
	report   bool
	origin   origin
}

// steered runs the campaigns of a figure that its directory lacks, and prints the tables.
func steered(ctx context.Context, args []string) error {
	if isolated() {
		return runJob(ctx)
	}
	s, err := parseSteering(args)
	if err != nil {
		return err
	}
	s.origin = here(ctx)
	jobs := s.jobs()
	records, err := s.load()
	if err != nil {
		return err
	}
	var failed error
	if !s.report {
		failed = s.runAll(ctx, slices.DeleteFunc(slices.Clone(jobs), func(j steer.Job) bool { return records.Done(&j) }))
		if records, err = s.load(); err != nil {
			return errors.Join(failed, err)
		}
	}
	fmt.Print(s.Report(s.subjects, records.For(jobs)))
	if ctx.Err() != nil {
		return errors.New("interrupted (the same command resumes)")
	}
	return failed
}

func parseSteering(args []string) (*steering, error) {
	if len(args) == 0 || steer.Figures[args[0]].Sets == nil {
		return nil, fmt.Errorf("steer needs a figure (write one of %s, and then flags)", strings.Join(slices.Sorted(maps.Keys(steer.Figures)), ", "))
	}
	s := &steering{Figure: steer.Figures[args[0]]}
	flags := flag.NewFlagSet("steer "+args[0], flag.ContinueOnError)
	flags.StringVar(&s.dir, "dir", ".ijongo/steer", "keep builds and results in `DIR`")
	flags.DurationVar(&s.Limit, "cpu", s.Limit, "end a campaign after `D` of CPU time")
	flags.IntVar(&s.seeds, "seeds", 5, "run `N` seeds")
	flags.Uint64Var(&s.first, "first", 1001, "begin with seed `N`; smaller ones are for tuning")
	flags.IntVar(&s.parallel, "j", 1, "run `N` campaigns at once")
	flags.BoolVar(&s.report, "report", false, "only print what has been measured")
	known := s.Arms
	flags.Func("arms", "run the arms in `LIST`, and compare them with the first (default "+strings.Join(known, ",")+")", listOf(&s.Arms, known))
	flags.Func("current", "for the arms in `LIST`, ignore results of other commits", listOf(&s.current, known))
	sets := s.Sets
	s.Sets = slices.DeleteFunc(slices.Clone(sets), func(set string) bool { return set == steer.Further || set == steer.Fixed })
	flags.Func("sets", "run the subjects of the sets in `LIST` (default "+strings.Join(s.Sets, ",")+")", listOf(&s.Sets, sets))
	only := onlyFlag(flags, "leave out subjects whose names do not match `REGEXP`")
	if err := flags.Parse(args[1:]); err != nil {
		return nil, err
	}
	if flags.NArg() > 0 || s.seeds < 1 || s.parallel < 1 || s.Limit <= 0 {
		return nil, errors.New("steer takes only flags after the figure, and -seeds, -j and -cpu must be positive")
	}
	return s, s.choose(only)
}

// listOf parses a flag's list of known words.
func listOf(to *[]string, known []string) func(string) error {
	return func(text string) error {
		*to = nil
		for word := range strings.SplitSeq(text, ",") {
			if !slices.Contains(known, word) || slices.Contains(*to, word) {
				return fmt.Errorf("%q is unknown or repeated (there are %s)", word, strings.Join(known, ", "))
			}
			*to = append(*to, word)
		}
		return nil
	}
}

// choose selects the subjects.
func (s *steering) choose(only *regexp.Regexp) error {
	var names []string
	for _, subject := range steer.Subjects {
		if !slices.Contains(s.Sets, subject.Set) {
			continue
		}
		if names = append(names, subject.Name); only.MatchString(subject.Name) {
			s.subjects = append(s.subjects, subject)
		}
	}
	if len(s.subjects) == 0 {
		return fmt.Errorf("-only %s matches no subject (there are %s)", only, strings.Join(names, ", "))
	}
	return nil
}

// jobs has the seeds outermost and the arms innermost, so that a measurement that is stopped
// early is balanced.
func (s *steering) jobs() (list []steer.Job) {
	for n := range uint64(s.seeds) {
		for _, subject := range s.subjects {
			for _, arm := range s.Arms {
				list = append(list, s.job(subject, arm, s.first+n))
			}
		}
	}
	return list
}

func (s *steering) job(subject steer.Subject, arm string, seed uint64) steer.Job {
	return steer.Job{Subject: subject, Arm: arm, Seed: seed, Limit: s.Limit, Finds: filepath.Join(s.dir, "finds")}
}

func (s *steering) results() string { return filepath.Join(s.dir, "results.jsonl") }

func (s *steering) load() (steer.Records, error) {
	records, err := steer.Load(s.results())
	return slices.DeleteFunc(records, func(r steer.Record) bool {
		return r.Commit != s.origin.Commit && slices.Contains(s.current, r.Arm)
	}), err
}

// runAll builds everything first, so that all campaigns are of one commit even if the checkout changes.
func (s *steering) runAll(ctx context.Context, jobs []steer.Job) error {
	work, remove, err := workspace()
	if err != nil {
		return err
	}
	defer remove()
	built := map[string]*steer.Job{}
	for i := range jobs {
		j, name := &jobs[i], jobs[i].Subject.Build.Name
		if built[name] == nil {
			if err := s.build(ctx, j, filepath.Join(work, name, "target.test")); err != nil {
				return fmt.Errorf("building %s: %w", name, err)
			}
			built[name] = j
		}
		j.Target, j.Edges = built[name].Target, built[name].Edges
	}
	all, ctx := errgroup.WithContext(ctx)
	all.SetLimit(s.parallel)
	for _, j := range jobs {
		all.Go(func() error {
			if err := s.run(ctx, &j); err != nil {
				return fmt.Errorf("%s, %s, seed %d: %w", j.Subject.Name, j.Arm, j.Seed, err)
			}
			return nil
		})
	}
	return all.Wait()
}

// build gives the job its target. That is a copy, which another command's build cannot replace.
func (s *steering) build(ctx context.Context, j *steer.Job, file string) (err error) {
	b := j.Subject.Build
	if ctx, err = module.With(ctx, b.Dir, b.With); err != nil {
		return err
	}
	p, err := build.Find(ctx, b.Dir)
	if err != nil {
		return err
	}
	o := build.Options{Annotations: b.Annotations(), Instrument: b.Instrument}
	dir, err := filepath.Abs(filepath.Join(s.dir, b.Name))
	if err != nil {
		return err
	}
	bin, err := build.Build(ctx, p, o, dir, func(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) })
	if err != nil {
		return err
	}
	j.Target, j.Edges = campaign.Target{Binary: file, Dir: p.Dir}, bin.Manifest.Counters
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return err
	}
	if len(p.Programs) > 0 { // the target looks for them beside itself
		const programs = "programs"
		if err := os.CopyFS(filepath.Join(filepath.Dir(file), programs), os.DirFS(filepath.Join(filepath.Dir(bin.Path), programs))); err != nil {
			return err
		}
	}
	return build.Install(bin.Path, file)
}

// run runs a campaign in namespaces of its own, and stores its record.
func (s *steering) run(ctx context.Context, j *steer.Job) error {
	job, err := json.Marshal(j)
	if err != nil {
		return err
	}
	var out bytes.Buffer
	if err := runIsolated(ctx, []string{"steer"}, bytes.NewReader(job), &out); err != nil {
		return err
	}
	var r steer.Record
	if err := json.Unmarshal(out.Bytes(), &r); err != nil {
		return err
	}
	r.Commit, r.Machine = s.origin.Commit, s.origin.Machine
	fmt.Fprintf(os.Stderr, "%s %v\n", time.Now().Format(time.TimeOnly), &r)
	return steer.Append(s.results(), r)
}

// runJob is the first process of a campaign's namespaces. It reads a job and writes its record.
func runJob(ctx context.Context) error {
	if _, err := isolate(ctx); err != nil {
		return err
	}
	var j steer.Job
	if err := json.NewDecoder(os.Stdin).Decode(&j); err != nil {
		return err
	}
	dir, remove, err := workspace()
	if err != nil {
		return err
	}
	defer remove()
	r, err := j.Run(ctx, dir)
	if err != nil {
		return err
	}
	rig.Reap()
	r.Used = childrenCPU().Seconds()
	return json.NewEncoder(os.Stdout).Encode(r)
}
