package campaign

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"sort"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// prepareNear gives the workers copies of the scenarios that they are to edit: that of Near, or else the
// committed ones.
func (c *Config) prepareNear(ctx context.Context, d *wire.Description) error {
	dir := c.Folder.OwnKeptDir("near")
	var files []*judge.Scenario
	switch {
	case c.Near != nil:
		if err := c.checkNear(ctx, d); err != nil {
			return err
		}
		files = append(files, c.Near)
		c.Logf("searching near %s; %s lists the edits as they are tried", quote.ShortPath(c.Near.Path), quote.ShortPath(filepath.Join(dir, wire.NearLog)))
	case c.AFL == nil && !c.NoSeeds && engines.Of(d).Refuse(engine.SearchNear, c.Target.Name) == nil:
		files = c.scenarios
	}
	if err := os.RemoveAll(dir); err != nil || len(files) == 0 {
		return err
	}
	c.near = wire.NearConfig{Dir: dir, Only: c.Near != nil}
	err := os.MkdirAll(dir, 0o755)
	for _, f := range files {
		name := judge.Scenarios.Name(f.Path) + judge.ScenarioExt
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), f.Scenario.Format(), 0o644))
	}
	return err
}

// checkNear returns an error if the scenario of Near does not fit the harness. If the servers have changed their
// pace, Near gets the times at which its steps act now.
func (c *Config) checkNear(ctx context.Context, d *wire.Description) error {
	f, s := c.Near, c.Near.Scenario
	if err := engines.Of(d).Refuse(engine.SearchNear, c.Target.Name); err != nil {
		return f.Errorf(scenario.Pos{}, "%v", err)
	}
	if c.Known.HasScenario(s) {
		return f.Errorf(scenario.Pos{}, "the scenario is of a known bug and still fails, and so would most of its edits (name one that passes)")
	}
	r := process.NewRunner(c.Target, 2*c.Timeout)
	defer r.Fresh()
	s = s.Clone()
	s.Build = scenario.Build{} // the edits run in the build of the search
	o, err := r.Run(ctx, s.Format(), false)
	switch p := o.Played; {
	case err != nil, p == nil: // a run that ends its process is a failure, which a worker reports
		return err
	case p.Refused != nil:
		return f.Errorf(rules.PosOf(s, p.Refused), "the scenario does not fit the harness: %s", p.Refused.Text)
	case len(p.Manual) > 0:
		step := s.Steps[p.Manual[0]]
		return f.Errorf(step.Pos, "%q is an Operation, so the checks need not hold once an edit changes what comes before it "+
			"(if they always do, declare it with c.Move)", step.Name)
	case p.BeyondLimits:
		return blameLimits(ctx, r, f, s)
	case p.Missed != nil && o.Ending == wire.OK:
		c.Logf("%v", f.Errorf(rules.PosOf(s, p.Missed), "%s; the edits up to this step come first", p.Missed.Text))
	}
	for _, idle := range o.Played.Idle {
		if !s.Watch {
			c.Logf("%v", f.Errorf(s.Steps[idle.Step].Pos, "%s", idle.Why))
		}
	}
	moved, err := repro.Moved(o)
	if moved != nil {
		moved.Build = f.Build
		c.Near = &judge.Scenario{Scenario: moved, Path: f.Path}
	}
	return err
}

// blameLimits returns an error at the first step of a scenario that exceeds the harness's faults. It
// changes s, which is a copy of that scenario.
func blameLimits(ctx context.Context, r *process.Runner, f *judge.Scenario, s *scenario.Scenario) error {
	var err error
	steps := s.Steps
	first := sort.Search(len(steps)-1, func(i int) bool {
		s.Steps = steps[:i+1]
		o, failed := r.Run(ctx, s.Format(), false)
		err = errors.Join(err, failed)
		return o.Played != nil && o.Played.BeyondLimits
	})
	return cmp.Or(err, f.Errorf(steps[first].Pos, "the harness does not let a search take this step, so its checks need not hold for an edit "+
		"(allow it in Cluster.Faults, FaultsOn, MostDown or Grace)"))
}
