package savedgoal

import (
	"context"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/stages"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file judges the saved stage of a suspicion. A fix may make that stage impossible, so it does not count as lost
// while the runs still test the suspicion. For a cluster, a few runs cannot show that, and the user has to add "; never".

// A Suspicion is one whose saved stage no run passes any more.
type Suspicion struct {
	Progress string // how far the runs get
	IsNever  bool
	IsFixed  bool // the stage counts as kept
}

// A followed is a suspicion with a saved stage.
type followed struct {
	*stages.Progress
	bin  string
	file *judge.Scenario
}

// follow finds the suspicions among the bins of an index.
func (c *checker) follow(h repro.Harness, x *index, files []*judge.Scenario) {
	for _, item := range h.Items {
		if !item.IsSuspicion() {
			continue
		}
		for i, e := range x.Scenarios {
			for _, bin := range stageNames(&item) {
				if slices.Contains(e.Bins, bin) {
					c.followed = append(c.followed, &followed{stages.Of(h, item.Name), bin, files[i]})
				}
			}
		}
	}
}

// judge decides about a saved stage after the runs of the scenarios.
func (c *checker) judge(ctx context.Context, s *followed) error {
	never := probe.HasNever(s.Bins)
	canSearch := c.engine.Budget().Suspicion > 0
	if len(c.Failures) == 0 && canSearch && (never || !c.hit[s.bin]) {
		if err := c.search(ctx, s); err != nil {
			return err
		}
	}
	c.hit[s.bin] = c.hit[s.bin] || s.Passed() > slices.Index(stageNames(s.Item), s.bin)
	if c.hit[s.bin] || len(c.Failures) > 0 {
		return nil
	}
	isTested, err := s.IsTested()
	c.hit[s.bin] = isTested && (never || canSearch)
	c.Suspicions = append(c.Suspicions, Suspicion{s.String(), never, c.hit[s.bin]})
	return err
}

// search looks for a run that passes all stages of a suspicion, and fails.
func (c *checker) search(ctx context.Context, s *followed) error {
	isNew, err := wire.Which{Known: c.Known}.Selects()
	if err != nil {
		return err
	}
	counts := func(o wire.Outcome) bool { return isNew(&o) }
	found, o, err := s.Search(ctx, s.file.Scenario, c.engine.Budget().Suspicion, counts)
	if found != nil {
		c.Failures = append(c.Failures, Failure{Path: s.file.Path, Key: o.Key, Sought: s.Name})
		c.hit[s.bin] = true // that run has passed it
	}
	return err
}
