package causes

import (
	"cmp"
	"context"
	"errors"
	"github.com/ijongo/ijongo/cmd/internal/engine/nodes/shrinker"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A run is a failing run with its traits.
type run struct {
	trait.Run
	outcome     wire.Outcome
	scenario    *scenario.Scenario
	unpreempted []string // the functions in which no goroutine was preempted

	// The write that the failure needs to lose, or nil. It is sought when it is first needed.
	lost     *cause.Write
	isSought bool
}

func (r *run) has(t trait.Shared) bool { return t.In(r.Run) }

// Reaches reports false also if the run does not have the failure of the lab.
func (Finder) Reaches(l *lab.Lab, s *scenario.Scenario, code trait.Sighting) (bool, error) {
	r := record(l, lab.Variant{Scenario: s}, false)
	return r != nil && code.In(r.Run), l.Err()
}

// record returns the run of a variant of nodes with its traits, or nil if it does not have the failure.
func record(l *lab.Lab, v lab.Variant, withTrail bool) *run {
	r := &run{scenario: v.Scenario}
	if v.Experiment != nil {
		r.unpreempted = v.Experiment.Unpreempted
	}
	v.Experiment = &wire.Experiment{Sites: true, Trail: withTrail, Unpreempted: r.unpreempted}
	if r.outcome = l.One(v); r.outcome.Played == nil || !l.Same(r.outcome) {
		return nil
	}
	r.Run = trait.OfDeeds(r.outcome.Played, phasesOf(r.outcome))
	return r
}

// variant returns an edited scenario of a run, which is spared the same preemptions and some more.
func (r *run) variant(s *scenario.Scenario, unpreempted ...string) lab.Variant {
	return lab.With(s, wire.Experiment{Unpreempted: slices.Concat(r.unpreempted, unpreempted)})
}

// mayPreempt returns the function in which a run may make a move by a preemption, or nothing.
func (r *run) mayPreempt(m cause.Move) []string {
	if function, ok := functionOf(m); ok && r.scenario.Preempt > 0 && !slices.Contains(r.unpreempted, function) {
		return []string{function}
	}
	return nil
}

// fits reports whether a run of nodes has the message of c, needs its places, makes its moves, and has nearly
// all of its rare traits.
func (c *finding) fits(l *lab.Lab, r *run) bool {
	lacksMove := slices.ContainsFunc(c.telling(), func(m cause.Move) bool { return len(r.stepsFor(m)) == 0 && r.mayPreempt(m) == nil })
	hasItsWay := c.isOnlyItsPlace() || !lacksMove && c.share(r.has) > mostTraits
	return c.Concerns(r.outcome.Key) && hasItsWay && c.sounds(r) && c.hasPlacesOf(l, r)
}

// hasPlacesOf reports whether the failure of a run of nodes needs the places of c.
func (c *finding) hasPlacesOf(l *lab.Lab, r *run) bool {
	return c.waitsIn(r) && (c.loss == nil || c.loss.Includes(r.lostWrite(l)))
}

// lostWrite returns the write that a run of nodes has to lose, or nil.
func (r *run) lostWrite(l *lab.Lab) *cause.Write {
	if !r.isSought {
		r.lost, _ = cause.NeededWrite(l, r.scenario, disks{})
		r.isSought = true
	}
	return r.lost
}

// otherPlace returns where a run of nodes loses a write or leaves goroutines, if none of the causes has its places.
func (r *run) otherPlace(l *lab.Lab, causes []*finding) string {
	if slices.ContainsFunc(causes, func(c *finding) bool { return c.hasPlacesOf(l, r) }) {
		return ""
	}
	if r.lost != nil {
		return cause.PlaceOf(r.lost.Calls).String()
	}
	places := ordered.Map(waitsOf(r.outcome, nil), func(w wait) string { return w.place.String() })
	return strings.Join(slices.Compact(slices.Sorted(slices.Values(places))), ", ")
}

// failsWithout returns a variant of a run that lacks something that c needs, and still fails. It returns nil if there
// is none. A long run makes the moves of a cause and has its traits by chance, so only this shows that it needs them.
func (c *finding) failsWithout(l *lab.Lab, r *run) *lab.Variant {
	if c.isOnlyItsPlace() {
		return nil
	}
	var all []lab.Variant
	for _, m := range c.telling() {
		all = append(all, r.variant(edit.Without(r.scenario, r.stepsFor(m)...), r.mayPreempt(m)...))
	}
	needsFile := c.lostFile != "" && c.HasMove(scenario.PowerCut)
	for _, file := range filesWritten(r.outcome.Played) {
		if needsFile && !cause.SameFile(file, c.lostFile) {
			all = append(all, r.variant(losingOnly(r.scenario, file)))
		}
	}
	if i := slices.IndexFunc(all, l.FailsIn); i >= 0 {
		return &all[i]
	}
	return nil
}

// alone returns a variant of a run that makes only the moves of c.
func (c *finding) alone(r *run) lab.Variant {
	var own []int
	for _, m := range c.Moves {
		own = append(own, r.stepsFor(m)...)
	}
	s := r.scenario
	switch {
	case c.lostFile != "":
		s = losingOnly(s, c.lostFile)
	case c.HasMove(scenario.Kill):
		s = withKills(s)
	}
	if !c.namesItsPlace() && !c.HasMove(scenario.Delay) {
		s = withoutPreemptions(s)
	}
	return r.variant(edit.WithoutFunc(s, func(i int, step scenario.Step) bool {
		_, isMove := moveOf(step)
		leadsThere := step.Verb == scenario.Do && c.isPlaced()
		return isMove && !leadsThere && !slices.Contains(own, i)
	}))
}

// allowEdges records that the edges of a run are no sign of another bug.
func (c *finding) allowEdges(r trait.Run) {
	for t := range r.Traits {
		c.edges[t] = true
	}
}

// isForeign reports whether a run takes an edge that no run with the cause c has taken. Most runs of a large library
// do, so it counts only if c has neither many traits nor a place to be known by.
func (c *finding) isForeign(r *run) bool {
	if !c.hasFewTraits() || c.namesItsPlace() || c.loss != nil && c.loss.LacksSync {
		return false
	}
	for t := range r.Traits {
		if t.Kind == trait.Site && t.Phase == trait.Always && !c.edges[t] {
			return true
		}
	}
	return false
}

// The first runs that leave doubt about a cause with many traits are shrunk, and later one in so many. The shrinking
// ends after some runs.
const (
	shrunkOneIn   = 8
	ascribingRuns = 100
)

// TakenBy runs the scenario a few times, to see whether it needs the moves of c.
func (c *finding) TakenBy(l *lab.Lab, s *scenario.Scenario) bool {
	r := record(l, lab.Variant{Scenario: s}, c.needsTrail())
	return r != nil && c.fits(l, r) && c.failsWithout(l, r) == nil && r.otherLeak([]*finding{c}) == nil
}

func (Finder) Ascribe(ctx, spare context.Context, h repro.Harness, l *lab.Lab, known []*cause.Cause, s *scenario.Scenario) (cause.Ascription, error) {
	causes := bySpecificity(known)
	withTrail := slices.ContainsFunc(causes, (*finding).needsTrail)
	r := record(l, lab.Variant{Scenario: s}, withTrail)
	var doubtful *run // what was left of the run before it was shrunk, or nil
	isShrunk := false
	all := slices.Clone(causes)
	for r != nil {
		if len(r.unpreempted) == 0 { // a scenario cannot say so
			s = r.scenario
		}
		i := slices.IndexFunc(causes, func(c *finding) bool { return c.fits(l, r) })
		if i < 0 {
			return cause.Ascription{Rest: s, Place: r.otherPlace(l, all)}, l.Err()
		}
		if other := r.otherLeak(all); other != nil {
			return other.isolate(ctx, h, s)
		}
		c := causes[i]
		if c.isOnlyItsPlace() {
			return cause.Ascription{Cause: c.Cause}, nil
		}
		if rest := c.failsWithout(l, r); rest != nil {
			causes = slices.Delete(causes, i, i+1)
			r = record(l, *rest, withTrail)
			continue
		}
		alone := record(l, c.alone(r), false)
		suffices := alone != nil && c.sounds(alone) && !c.isForeign(alone)
		switch {
		case l.Err() != nil:
			return cause.Ascription{}, l.Err()
		case suffices && doubtful != nil:
			c.allowEdges(doubtful.Run)
			return cause.Ascription{Cause: c.Cause}, nil
		case suffices, len(r.unpreempted) > 0:
			return cause.Ascription{Cause: c.Cause}, nil
		case isShrunk && c.hasFewTraits():
			causes = slices.Delete(causes, i, i+1)
			continue
		}
		// The run needs more than the moves of c. That is luck or another bug, which only shrinking tells apart.
		budget := ctx
		if !c.hasFewTraits() {
			c.doubted++
			budget = spare
			if isDue := c.doubted <= shrunkOneIn || c.doubted%shrunkOneIn == 0; isShrunk || !isDue || spare.Err() != nil {
				return cause.Ascription{Cause: c.Cause}, nil
			}
		}
		smaller, err := shrinkBriefly(budget, h, l, s, nil)
		if l.SetBudget(ctx); err != nil {
			return cause.Ascription{}, err
		}
		doubtful, isShrunk = alone, true
		r = record(l, lab.Variant{Scenario: smaller}, withTrail)
	}
	return cause.Ascription{}, l.Err()
}

// shrinkBriefly returns the shortest scenario with the failure of s that ascribingRuns runs find, or fewer if ctx ends.
// It spends the budget of the lab. Admits is that of [shrink.Goal].
func shrinkBriefly(ctx context.Context, h repro.Harness, l *lab.Lab, s *scenario.Scenario, admits func(*scenario.Scenario) bool) (*scenario.Scenario, error) {
	limited, stop := context.WithCancel(ctx)
	defer stop()
	last := l.Runs + ascribingRuns
	smaller, err := shrinker.Shrink(limited, h, l, s.Clone(), shrink.Goal{Lanes: 1, Admits: admits, Status: func(status shrink.Status) {
		if status.Runs >= last {
			stop()
		}
	}})
	if errors.Is(err, context.Canceled) {
		err = nil
	}
	return cmp.Or(smaller.Scenario, s), err
}
