//go:build go1.27

package strike

import (
	"cmp"
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file has what the search knows about each suspicion, and chooses where the next run begins. A run is at level n
// once it has passed n stages. ascent.go plays such a run.

// A climb is the search for one suspicion.
type climb struct {
	*probe.Suspicion
	levels []level // from 0 to the number of stages

	spent   float64 // tasks, each divided by the weight that the climb had then
	reached int     // runs that have reached the suspicion, and have gone on to their checks

	restarts, runs int // the runs are those since the latest restart

	// In the current run:
	progress grade
	nodes    []int     // that have passed the stages
	latest   *stageWay // the way that the run has continued or left last, or nil
	since    int       // the index of the first step after that
}

// A grade says how far a run has got.
type grade struct {
	level    int
	rank     uint64 // of the max or min of the stage that it has passed last
	distance uint64 // of its narrowest miss of the next stage, or 0 without a miss
}

// A level has the ways that have passed some number of stages.
type level struct {
	first  pool // each ends where its run has got to the level
	ranked pool // each ends at the best value so far of the stage's max or min
	near   pool // each ends at the narrowest miss so far of the next stage

	odds         // since the latest restart
	leads  tally // what has led on from the level
	shared int   // ways that other workers have been given
}

// A pool has ways of the same grade.
type pool struct {
	grade grade
	ways  []*stageWay
	tries float64 // runs that have begun here
}

// A stageWay is the beginning of an earlier run, up to its progress along a suspicion.
type stageWay struct {
	course  course.Course
	grade   grade
	node    int // that has made the progress
	tasks   int // that the nodes had begun then
	mixture mixture

	parent     *stageWay // from which its run has set out, or nil
	since      int       // the index of the first step after the parent
	uses, wins float64
}

// worth is high for a way that is short, and has led further or has been little used.
func (w *stageWay) worth() float64 {
	return (w.wins + 0.2) / (w.uses + 4) / float64(w.tasks+stageOverhead)
}

// newClimbs returns a climb for each suspicion, by its index. It is nil for a suspicion that the search does not seek.
func newClimbs(goal string) (climbs []*climb) {
	for _, suspicion := range (probe.Run{}).Suspicions() {
		var c *climb
		if !suspicion.Observe && (goal == "" || goal == suspicion.Goal) {
			c = &climb{Suspicion: suspicion, levels: make([]level, len(suspicion.Stages)+1)}
		}
		climbs = append(climbs, c)
	}
	return climbs
}

// isComplete reports whether the current run has passed the last stage.
func (c *climb) isComplete() bool { return c.progress.level == len(c.Stages) }

// isReached reports whether the current run counts towards the answer. For a check that takes only the first stage.
func (c *climb) isReached() bool { return c.isComplete() || c.Never && c.progress.level > 0 }

// weight is the share of the turns that a climb gets. It falls once many runs have reached the suspicion.
func (c *climb) weight() float64 {
	return float64(max(c.Weight, 1)) / (1 + float64(c.reached)/oftenReached)
}

// chooseClimb returns the climb whose turn it is, or nil if the next run is to ignore the stages.
func (s *Search) chooseClimb() (chosen *climb) {
	weights := 0.0
	for _, c := range s.climbs {
		// Some changed code is out of the harness's reach, and must not take the time of the rest.
		if c == nil || c.Goal == probe.ChangeGoal && len(c.levels[1].first.ways) == 0 {
			continue
		}
		weights += c.weight()
		if chosen == nil || c.spent < chosen.spent {
			chosen = c
		}
	}
	share := s.climbingShare * min(weights, 1)
	if s.hasGoal() {
		share = max(share, leastGoalShare)
	}
	if s.climbed >= share*s.played {
		return nil
	}
	return chosen
}

// restartIfDue forgets all ways of a climb from time to time. The ways of a level descend from few runs, and so may all
// lack something that the bug needs. Nobody knows how long to wait, so the periods follow the sequence of Luby,
// Sinclair and Zuckerman (1993), which is within a logarithmic factor of the best.
func (c *climb) restartIfDue() {
	c.runs++
	if c.runs <= restartRuns*luby(c.restarts+1) {
		return
	}
	c.restarts++
	c.runs = 0
	for i := range c.levels {
		l := &c.levels[i]
		*l = level{leads: l.leads, shared: l.shared}
	}
}

// luby returns the nth number of 1 1 2 1 1 2 4 1 1 2 1 1 2 4 8, counted from 1.
func luby(n int) int {
	period := 1 // the length of the shortest beginning that has the nth number, and ends with a new power of two
	for period < n {
		period = 2*period + 1
	}
	if n == period {
		return (period + 1) / 2
	}
	return luby(n - period/2)
}

// chooseLevel returns the level at which the next run begins. Level 0 means a new run. A level from which few runs have got
// further is preferred, since the others already supply the level above them.
func (s *Search) chooseLevel(c *climb) int {
	s.wayWeights = s.wayWeights[:0]
	below := 0.0
	for i := range c.levels {
		l := &c.levels[i]
		weight := math.Sqrt((l.tries + 10) / (l.wins + 1))
		if i > 0 { // a few ways may all lead nowhere
			weight = min(weight, 6*math.Sqrt(float64(len(l.first.ways))))
		}
		if i == len(c.Stages) { // no run gets further, and a way soon shows whether it fails
			weight = min(weight, 1*below)
		}
		below += weight
		s.wayWeights = append(s.wayWeights, weight)
	}
	return s.weightedIndex(s.wayWeights)
}

// choosePool returns a pool of a level. One with a finer grade is preferred while that grade is new, because it may be a
// step of a quantity that builds up.
func (s *Search) choosePool(l *level) *pool {
	weight := func(p *pool) float64 {
		switch {
		case len(p.ways) == 0:
			return 0
		case p.tries < freshTries:
			return freshWeight
		}
		return staleWeight
	}
	p := []*pool{&l.first, &l.ranked, &l.near}[s.weightedIndex([]float64{1, weight(&l.ranked), weight(&l.near)})]
	p.tries++
	return p
}

// chooseFrom returns a way of a pool that has some.
func (s *Search) chooseFrom(p *pool) *stageWay {
	s.wayWeights = s.wayWeights[:0]
	for _, w := range p.ways {
		s.wayWeights = append(s.wayWeights, w.worth())
	}
	return p.ways[s.weightedIndex(s.wayWeights)]
}

// poolFor returns the pool for a way that has made some progress, or nil if there are better ways. A better rank or
// distance than any before empties its pool.
func (c *climb) poolFor(g grade, isNewLevel bool) *pool {
	l := &c.levels[g.level]
	p, order := &l.near, cmp.Compare(l.near.grade.distance, g.distance)
	switch {
	case isNewLevel:
		return &l.first
	case g.distance > 0 && l.wins > 0: // a miss is worth less than a way that has led on
		return nil
	case g.distance == 0:
		p, order = &l.ranked, cmp.Compare(g.rank, l.ranked.grade.rank)
	}
	switch {
	case order > 0 || len(p.ways) == 0:
		*p = pool{grade: g}
	case order < 0:
		return nil
	}
	return p
}

// add adds a way, and drops the worst one if there are too many.
func (p *pool) add(w *stageWay) {
	p.ways = append(p.ways, w)
	if len(p.ways) > mostStageWays {
		worst := slices.MinFunc(p.ways, func(a, b *stageWay) int { return cmp.Compare(a.worth(), b.worth()) })
		p.ways = slices.DeleteFunc(p.ways, func(w *stageWay) bool { return w == worst })
	}
}

// credit raises the worth of a way that has led further, and even more that of the ways which have led to it.
func (w *stageWay) credit() {
	for amount := 1.0; w != nil; w = w.parent {
		w.wins += amount
		amount *= 2
	}
}
