package savedgoal

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Result is what has come of the scenarios of a goal.
type Result struct {
	Goal                  string
	Scenarios, Runs, Bins int
	Known                 string    // the pattern of the failures that the user has accepted for this replay
	KnownToSearch         string    // the line "known" of the scenarios, which accepts nothing
	Lost                  []string  // the saved bins that no run has hit
	Failures              []Failure // at most one of each scenario
	Suspicions            []Suspicion

	Labels map[string]string `json:"-"` // of the bins that are declared, by their names
}

// A Failure is a run of a saved scenario that has failed.
type Failure struct {
	Path     string
	Seed     uint64
	Reseeded bool // the file has another seed
	Key      string
	Sought   string // if set, the file passes, and the run is one of a search for this suspicion
}

func (f *Failure) Error() string { return f.Path + " fails: " + f.Key }

// fails reports whether a run has failed within the harness's limits. A scenario may exceed those once its triggers
// come on other machines, and the checks then need not hold.
func fails(o wire.Outcome) bool {
	return o.Ending != wire.OK && (o.Played == nil || !o.Played.BeyondLimits)
}

// DefaultKept is the percentage of its bins that a goal has to keep, unless the user says otherwise. Any edit changes
// the timing and may lose a rare bin, but scenarios that miss most of their bins no longer test the goal.
const DefaultKept = 50

// Hit returns how many of the saved bins are still hit.
func (r *Result) Hit() int {
	return r.Bins - len(r.Lost) - len(ordered.Filter(r.Suspicions, func(s Suspicion) bool { return s.IsFixed }))
}

// Kept returns the percentage of the saved bins that are still hit, or that a fix has made impossible.
func (r *Result) Kept() float64 { return 100 * float64(r.Bins-len(r.Lost)) / float64(r.Bins) }

// Check replays the scenarios of an index, with other versions of some dependencies. If their search had the flag
// -known, it accepts the failures that match known, which may be "".
func Check(ctx context.Context, source target.Source, path string, with []string, known string) (*Result, error) {
	x, err := readIndex(path)
	if err != nil {
		return nil, err
	}
	files := make([]*judge.Scenario, len(x.Scenarios))
	for i, e := range x.Scenarios {
		if files[i], err = judge.ReadScenario(filepath.Join(filepath.Dir(path), e.File)); err != nil {
			return nil, err
		}
	}
	if files[0].Build.Known == "" {
		known = ""
	}
	runner, err := runnerFor(ctx, source, files[0], with, known) // all are of one build
	if err != nil {
		return nil, err
	}
	defer runner.Fresh()
	d, err := process.Describe(ctx, runner.Target(), runner.Timeout)
	if err != nil {
		return nil, err
	}
	c := &checker{Goal: x.Goal, Scenarios: len(files), Known: known, KnownToSearch: files[0].Build.Known, engine: engines.Of(d), runner: runner, bins: binsOf(d), hit: map[string]bool{}}
	c.follow(runner.Harness(d), x, files)
	for round := range uint64(c.engine.Budget().GoalSeeds) {
		for i, f := range files {
			if round > 0 && !c.worthAnotherSeed(f, x.Scenarios[i].Bins) {
				continue
			}
			if err := c.play(ctx, f, f.Seed+round); err != nil {
				return nil, err
			}
		}
	}
	for _, s := range c.followed {
		if err := c.judge(ctx, s); err != nil {
			return nil, err
		}
	}
	c.count(x)
	c.Labels = labelsOf(d)
	return &c.Result, nil
}

func runnerFor(ctx context.Context, source target.Source, f *judge.Scenario, with []string, known string) (*process.Runner, error) {
	t, err := source.OpenScenario(ctx, f)
	if err == nil {
		err = t.UseVersions(ctx, with)
	}
	if err != nil {
		return nil, err
	}
	t.Info.Passes = known
	b, err := t.Build(ctx)
	if err != nil {
		return nil, err
	}
	return process.NewRunner(t.Process(b), 2*max(t.Info.Timeout, f.Limit)), nil
}

type checker struct {
	Result
	runner *process.Runner
	bins   binList
	hit    map[string]bool
	engine engine.Engine

	followed []*followed
}

// worthAnotherSeed reports whether a scenario lacks one of its bins, and has not failed. One with an outage gets no
// other seed, because only a search decides whether the outage explains a failure.
func (c *checker) worthAnotherSeed(f *judge.Scenario, bins []string) bool {
	if slices.ContainsFunc(f.Steps, func(s scenario.Step) bool { return s.Outage }) {
		return false
	}
	return slices.ContainsFunc(bins, func(bin string) bool { return !c.hit[bin] && slices.Contains(c.bins, bin) }) &&
		!slices.ContainsFunc(c.Failures, func(failed Failure) bool { return failed.Path == f.Path })
}

func (c *checker) play(ctx context.Context, f *judge.Scenario, seed uint64) error {
	s := f.Clone()
	s.Seed = seed
	o, err := c.runner.Touch(ctx, s.Format())
	c.Runs++
	switch {
	case err != nil:
		return err
	case fails(o):
		c.Failures = append(c.Failures, Failure{Path: f.Path, Seed: seed, Reseeded: seed != f.Seed, Key: o.Key})
	case o.Played != nil && o.Played.Refused != nil:
		return fmt.Errorf("%w\nto replace it, search again and run ijongo cmin -goal",
			f.Errorf(rules.PosOf(s, o.Played.Refused), "%s: %s", rules.NoLongerApplies, o.Played.Refused.Text))
	}
	c.note(o)
	return nil
}

// note adds the bins of a run.
func (c *checker) note(o wire.Outcome) {
	hit := c.bins.hitBy(o)
	maps.Copy(c.hit, hit)
	for _, s := range c.followed {
		if len(hit) > 0 {
			s.Note(o)
		}
	}
}

// count compares the bins that were hit with those of the index. One that the code no longer declares is lost too,
// or deleting a covergroup would pass.
func (c *checker) count(x *index) {
	for _, e := range x.Scenarios {
		c.Bins += len(e.Bins)
		for _, bin := range e.Bins {
			switch {
			case c.hit[bin]:
			case slices.Contains(c.bins, bin):
				c.Lost = append(c.Lost, bin)
			default:
				c.Lost = append(c.Lost, bin+" (no longer declared)")
			}
		}
	}
}
