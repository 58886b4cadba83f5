package campaign

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/known"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/limits"
	"github.com/ijongo/ijongo/runtime/tool/spell"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// checkGoal returns an error if nothing in the target has the goal. It replaces the name of a suspicion by its goal.
func (c *Config) checkGoal(d *wire.Description) error {
	known := make(map[string]bool)
	for _, a := range d.Annotations {
		known[a.Goal] = true
	}
	for _, i := range d.Items {
		known[i.Goal] = true
	}
	if known[c.Goal] || c.Goal == "" {
		return nil
	}
	delete(known, "")
	goals := slices.Sorted(maps.Keys(known))
	names := slices.Clone(goals)
	for _, i := range d.Items {
		if i.IsSuspicion() && i.Name == c.Goal {
			c.Logf("the suspicion %s has the goal %s, so the search is for that", i.Name, i.Goal)
			c.Goal = i.Goal
			return nil
		}
		if i.IsSuspicion() {
			names = append(names, i.Name)
		}
	}
	if len(known) == 0 {
		return fmt.Errorf("goal %s: no annotation has a goal (give some the clause goal %s)", c.Goal, c.Goal)
	}
	return fmt.Errorf("goal %s: no annotation has it (%sthere are %s)", c.Goal, spell.Hint(c.Goal, names), strings.Join(goals, ", "))
}

// fit reduces the workers, and the processes that examine failures, to what the host allows.
func (c *Config) fit(ctx context.Context, d *wire.Description) (err error) {
	free, wanted := limits.Host().Free(), c.Workers+runtime.GOMAXPROCS(0)
	n, e := free.Fit(wanted, process.LeastNeed), engines.Of(d)
	if !e.RunsInWorker() { // its processes need more than the worker does
		if n, err = c.Target.Capacity(ctx, c.Timeout, wanted); err != nil {
			return err
		}
	}
	if !e.RunsInWorker() && crash.AvoidsNoexec() {
		c.Logf("/dev/shm is mounted noexec: runs keep their files in %s, which is slower (mount it with exec, or set %s=/dev/shm if no server runs a program that it has written)",
			crash.SharedMemory(), crash.EnvShared)
	}
	// One confirms a failure while the workers still run.
	if most := max(1, n-1); c.Workers > most {
		c.Logf("the host's limits leave %v: %s instead of %d", free, plural.Of(most, "worker"), c.Workers)
		c.Workers = most
	}
	if c.Target.Lanes = n; c.KeepGoing || len(c.Known) > 0 {
		c.Target.Lanes = max(1, n-c.Workers)
	}
	cache := limits.Amount{Memory: cmp.Or(c.Target.SnapshotMemory, wire.DefaultSnapshotMemory), Tasks: int64(e.Budget().Snapshots)}
	// Of n+1 caches, one stands for the runs.
	if cache.Tasks > 0 && cache.Memory > 0 && free.Fit(c.Workers+1, cache) <= c.Workers {
		c.Logf("the host's limits leave %v: snapshots are dropped when a third of that remains", free)
	}
	return nil
}

// seed adds the files in corpus/ and the target's seeds to the corpus.
func (c *Config) seed(d *wire.Description) error {
	seeds := c.Inputs
	if !c.NoSeeds {
		seeds = slices.Concat(d.Seeds, seeds)
	}
	for _, seed := range seeds {
		if len(seed) > wire.MaxInput {
			return &process.TargetError{What: fmt.Sprintf("a seed of %d bytes: the longest input is %d", len(seed), wire.MaxInput)}
		}
	}
	n, bad, err := c.Folder.AddSeeds(seeds)
	for _, b := range bad {
		c.Logf("%v; the search continues without it", b)
	}
	switch {
	case n == 1:
		c.Logf("resuming: 1 corpus entry, which an earlier search has kept")
	case n > 0 && !c.plan.RunsCorpus:
		c.Logf("resuming: %d corpus entries, which are scenarios that earlier searches have kept", n)
	case n > 0:
		c.Logf("resuming: %d corpus entries are run first", n)
	}
	return err
}

// studyKnown finds the causes of the known scenarios.
func (c *Config) studyKnown(ctx context.Context, d *wire.Description) error {
	return c.Known.Study(ctx, d, known.Options{Target: c.Target, Timeout: c.Timeout, Shrink: c.Shrink, Unminimized: c.Unminimized, Logf: c.Logf})
}

// planSearch lets the engine plan the search. It returns an error if there is no such search as the flags ask for.
func (c *Config) planSearch(d *wire.Description) (err error) {
	c.plan, err = engines.Of(d).Plan(engine.Options{UsesAFL: c.AFL != nil, AsBytes: c.AsBytes, Feedback: c.Feedback, Steer: c.Steer, Without: c.Without})
	return err
}

// followPlan makes the plan the configuration of the workers, and logs its notes.
func (c *Config) followPlan() {
	c.Feedback, c.Steer = c.plan.Feedback, c.plan.Steer
	for _, note := range c.plan.Notes {
		c.Logf("%s", note)
	}
}
