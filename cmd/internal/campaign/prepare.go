package campaign

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/known"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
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
	n, cluster := free.Fit(wanted, process.LeastNeed), engine.Of(d).Servers
	if cluster { // the empty input of another target says little
		if n, err = c.Target.Capacity(ctx, c.Timeout, wanted); err != nil {
			return err
		}
	}
	if cluster && crash.AvoidsNoexec() {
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
	cache := limits.Amount{Memory: cmp.Or(c.Target.SnapshotMemory, wire.DefaultSnapshotMemory), Tasks: wire.MaxSnapshotProcesses}
	// Of n+1 caches, one stands for the runs.
	if cluster && cache.Memory > 0 && free.Fit(c.Workers+1, cache) <= c.Workers {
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
	case n > 0 && engine.Of(d).Servers && c.AFL == nil:
		c.Logf("resuming: %d corpus entries, which are scenarios that earlier searches have kept", n)
	case n > 0:
		c.Logf("resuming: %d corpus entries are run first", n)
	}
	return err
}

// checkSteering returns an error if the target has no such search as the experiments ask for.
func (c *Config) checkSteering(d *wire.Description) error {
	switch {
	case !engine.Of(d).Strikes:
		return nil
	case c.AsBytes && c.Steer == wire.SteerCheck:
		return errors.New("-x feedback searches nodes as bytes, and -x steer=check draws their steps (leave out one of them)")
	case c.AsBytes && c.Without != "":
		return errors.New("-x feedback searches nodes as bytes, and -x without names a part of their default search (leave out one of them)")
	}
	for name := range strings.SplitSeq(c.Without, ",") {
		if name != "" && !slices.Contains(wire.NodesMechanisms, name) {
			return fmt.Errorf("-x without: the search of nodes has no mechanism %q (write some of %s)", name, strings.Join(wire.NodesMechanisms, ", "))
		}
	}
	return nil
}

// drawsSteps reports whether the target has a search of its own, which draws scenarios instead of bytes.
func (c *Config) drawsSteps(d *wire.Description) bool {
	return c.AFL == nil && (engine.Of(d).Servers || engine.Of(d).Strikes && !c.AsBytes)
}

// chooseSteering decides how a target is searched. No channel of the engine guides a search that draws steps.
func (c *Config) chooseSteering(d *wire.Description) {
	if !c.drawsSteps(d) {
		if c.Without != "" {
			c.Logf("-x without has no effect: it names parts of the search of a cluster or of nodes, and this harness has neither")
		}
		if engine.Of(d).Strikes && c.AFL == nil && len(c.Feedback) == 0 {
			c.Feedback = []string{wire.NoFeedback}
		}
		c.Steer = wire.SteerOff
		return
	}
	c.Feedback, c.Steer = nil, cmp.Or(c.Steer, wire.SteerOn)
	if c.Steer == wire.SteerOff {
		c.Logf("the search is random")
	}
}

// studyKnown finds the causes of the known scenarios.
func (c *Config) studyKnown(ctx context.Context, d *wire.Description) error {
	return c.Known.Study(ctx, d, known.Options{Target: c.Target, Timeout: c.Timeout, Shrink: c.Shrink, Unminimized: c.Unminimized, Logf: c.Logf})
}
