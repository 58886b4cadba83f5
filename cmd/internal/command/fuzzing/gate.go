package fuzzing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/command/origin"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file divides the time of a search of a change. review.go makes the answer of what the turns have found.

// The parts of -time, as divisors.
const (
	trialPart     = 5  // shows which of several functions reach the change
	shrinkingPart = 5  // is the most that one failure takes to shrink
	reservedPart  = 10 // is left for a failure in the last run, together with leastReserve
	mostReserved  = 4  // is the most that is left, and is left in any case if the search goes on after failures

	leastReserve = 5 * time.Second
)

// A gate is a search of a change in progress.
type gate struct {
	Search
	Review
	turn     Turn
	deadline time.Time // zero without -time
	subjects []*subject
	changes  map[*change.Set]*origin.Base // none in a bundle
	hasRow   map[string]bool              // the files with a block, by their absolute names
}

// A subject is a fuzz function, with what is known of it and the change.
type subject struct {
	*Tally
	change   *change.Set      // nil in a bundle
	files    map[string]bool  // that its build reads
	links    bool             // it links some of the change
	campaign *Campaign        // of its latest turn, or nil
	last     *campaign.Result // of the same turn, but with the differences of all
	blocks   []string         // the names of the changed blocks that it links
	reaches  bool             // a run has reached a changed block
	hasOld   bool             // it has a failure that is not known to be new
	isDone   bool             // it gets no more turns
}

// Review searches some functions for the failures of a change. The time of the search counts from start, and includes
// everything. With once, each function has a single turn.
func (s Search) Review(ctx context.Context, functions []target.Function, start time.Time, once bool, turn Turn) (_ *Review, err error) {
	g := &gate{Search: s, turn: turn, changes: map[*change.Set]*origin.Base{}, hasRow: map[string]bool{}}
	g.Base, g.Limit, g.Functions = s.Spec.Info.Changed, s.Config.Time, g.share(functions)
	limited, stop := context.WithCancel(ctx) // those who get it expect no other error than that of an interrupt
	defer stop()
	if g.Limit > 0 {
		g.deadline = start.Add(g.Limit)
		defer time.AfterFunc(time.Until(g.deadline), stop).Stop()
		g.Config.Time, g.Config.Shrink = 0, min(cmp.Or(g.Config.Shrink, g.Limit), g.Limit/shrinkingPart)
	}
	defer func() {
		for _, base := range g.changes {
			err = errors.Join(err, base.Close())
		}
	}()
	if err := g.findSubjects(ctx); err != nil {
		return nil, err
	}
	g.search(limited, once)
	g.Interrupted, g.Elapsed = ctx.Err() != nil, time.Since(start)
	g.conclude()
	return &g.Review, nil
}

// findSubjects finds out which functions link the change, without building any.
func (g *gate) findSubjects(ctx context.Context) error {
	sets := map[string]*change.Set{} // by package
	for _, tally := range g.Functions {
		s := &subject{Tally: tally, links: true}
		if g.subjects = append(g.subjects, s); g.Source.Bundle != nil {
			continue
		}
		t, err := g.Source.Open(ctx, g.of(tally).Spec)
		if err != nil {
			return err
		}
		listing, err := t.Listing(ctx)
		if err != nil {
			return err
		}
		dir := t.Package.Dir
		if sets[dir] == nil {
			if sets[dir], err = change.Since(listing.Context(t.Context(ctx)), dir, t.Info.Changed); err != nil {
				return fmt.Errorf("-changed %s: %w", t.Info.Changed, err)
			}
			g.changes[sets[dir]] = &origin.Base{Change: sets[dir]}
		}
		s.findLinks(listing, sets[dir])
	}
	return nil
}

// findLinks compares a change with the packages of a target. A file in the directory of one counts even if the package
// does not have it, since it may be a sidecar or may have been removed.
func (s *subject) findLinks(listing *golist.Listing, set *change.Set) {
	s.change, s.files, s.links = set, map[string]bool{}, len(set.Unseen) > 0
	dirs := map[string]bool{}
	for _, p := range listing.Packages {
		dirs[p.Dir], s.links = true, s.links || set.Touches(p.Dir, p.EmbedPatterns)
		for _, name := range p.Sources() {
			s.files[name] = true
		}
	}
	s.links = s.links || slices.ContainsFunc(set.Names(), func(name string) bool {
		return dirs[filepath.Dir(name)] || filepath.Base(name) == "go.mod"
	})
}

// search gives the turns.
func (g *gate) search(ctx context.Context, once bool) {
	chosen := g.prefer(g.subjects, "links none of the change", func(s *subject) bool { return s.links })
	isEndless := g.Limit == 0 && g.Config.Execs == 0
	if len(chosen) > 1 && g.Config.Execs == 0 {
		trial := defaultTurn
		if !isEndless {
			trial = g.Limit / trialPart / time.Duration(len(chosen))
		}
		for _, s := range chosen {
			g.take(ctx, s, trial, 1)
		}
		chosen = g.prefer(chosen, "has not reached the change", g.mayReach)
	}
	for ctx.Err() == nil {
		chosen = ordered.Filter(chosen, func(s *subject) bool { return !s.isDone })
		if len(chosen) == 0 || isEndless && len(g.Failures) > 0 && !g.Config.KeepGoing {
			return
		}
		for i, s := range chosen {
			if isEndless && len(chosen) > 1 {
				g.take(ctx, s, defaultTurn, 1)
				continue
			}
			hadOld := s.hasOld
			g.take(ctx, s, 0, len(chosen)-i)
			wasStoppedByOld := s.hasOld && !hadOld && !g.Config.KeepGoing
			s.isDone = s.isDone || !wasStoppedByOld || once
		}
	}
}

// prefer returns the subjects that are wanted, and notes why the others get no more time. If none is wanted, all are.
func (g *gate) prefer(all []*subject, why string, isWanted func(*subject) bool) []*subject {
	if !slices.ContainsFunc(all, isWanted) {
		return all
	}
	for _, s := range all {
		if !isWanted(s) {
			s.Skipped = why
			g.Source.Logf("%s of %s %s", s.Target, s.Package, why)
		}
	}
	return ordered.Filter(all, isWanted)
}

// mayReach reports whether a subject has reached the change, or links a block that none of those does which have.
func (g *gate) mayReach(s *subject) bool {
	isOnlyOwn := func(block string) bool {
		return !slices.ContainsFunc(g.subjects, func(other *subject) bool { return other.reaches && slices.Contains(other.blocks, block) })
	}
	return s.reaches || s.last == nil || slices.ContainsFunc(s.blocks, isOnlyOwn)
}

// take gives a subject a turn. That lasts at most so long, unless that is 0, and shares the rest of the time with n-1 others.
func (g *gate) take(ctx context.Context, s *subject, most time.Duration, n int) {
	one := g.of(s.Tally)
	c := &one.Config
	c.Time, c.KeepGoing = most, c.KeepGoing || s.hasOld
	if g.Limit > 0 {
		reserve := g.Limit / mostReserved
		if !c.KeepGoing {
			reserve = min(reserve, leastReserve+g.Limit/reservedPart)
		}
		left := time.Until(g.deadline) - reserve
		c.Deadline, s.isDone = time.Now().Add(left/time.Duration(n)), s.isDone || left <= 0
	}
	if c.Execs > 0 {
		s.isDone = s.isDone || s.Runs >= c.Execs
		c.Execs -= s.Runs
	}
	if s.isDone || ctx.Err() != nil {
		return
	}
	if g.several {
		g.Source.Logf("%s of %s", s.Target, s.Package)
	}
	r, err := g.turn(ctx, &one, s.Tally)
	g.Config.Seed++
	if err != nil && ctx.Err() == nil {
		s.Error, s.isDone = err.Error(), true
	}
	if r == nil {
		return
	}
	s.add(r)
	if s.last != nil {
		r.Differences.Add(s.last.Differences)
	}
	s.campaign, s.last = one.opened, r
	g.addFailures(ctx, s)
	g.addBlocks(ctx, s)
}

// addFailures tries the failures of a subject's latest turn on the base, unless an earlier turn has had them.
func (g *gate) addFailures(ctx context.Context, s *subject) {
	for i, f := range s.last.Found {
		if g.failure(s, f) != nil {
			continue
		}
		g.Source.Logf("trying %s on the base", f.Name)
		trial := origin.Trial{Target: s.campaign.Target, Config: s.campaign.Config, Failure: f, Runs: s.Runs}
		if g.Limit > 0 {
			trial.Time = max(time.Until(g.deadline)/time.Duration(len(s.last.Found)-i+1), 1)
		}
		o := g.changes[s.change].Judge(ctx, trial)
		g.Failures = append(g.Failures, &Failure{f, s.campaign, s.Target, cmp.Or(f.ScenarioPath(), f.InputPath()), f.Key, o})
		s.hasOld = s.hasOld || o.Answer != origin.New
		s.isDone = s.isDone || o.Answer == origin.New && !g.Config.KeepGoing
	}
}
