//go:build go1.27

package generate

import (
	"math"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file chooses the episodes of a run for a goal. Each state of the goal keeps an episode that has led to it.
// What decides a bin happens before its sample, so a hole is closed by an edit of a neighbor's episode.

// goals holds what the episodes of all runs have shown.
type goals struct {
	leads       map[*feature.Feature]*lead
	levers      map[lever]leverage
	models      map[string]*model // by goal
	firstAnswer mean              // the time of the first success of a run
	episodeCost mean
	episodes    int // that runs have played
}

// A lead is what a generator knows of the way to a state of a goal.
type lead struct {
	episodes []*episode // the one during which it came, after the one before; nil if only other runs have reached it
	samples  float64    // the episodes that have reached it
	tries    float64    // the episodes that were edits of its own
}

// A lever is a kind of edit, for one point of an item.
type lever struct {
	topic *feature.Topic
	point int
	editKind
}

// A leverage says how often a lever was tried, and what its moves of the point were worth.
type leverage struct{ tries, moves float64 }

func (l leverage) rate() float64 {
	const priorMoves, priorTries = 0.3, 3
	return (l.moves + priorMoves) / (l.tries + priorTries)
}

func (g *goals) leadTo(f *feature.Feature) *lead {
	if g.leads[f] == nil {
		g.leads[f] = new(lead)
	}
	return g.leads[f]
}

// A series chooses and plays the episodes of one run.
type series struct {
	*runState
	*goals
	run      *run
	caller   *caller
	composer composer
	previous *episode // or nil
	gain     float64  // during the previous episode
	began    float64  // the cost of the run before the current episode
	subjects []string // of the episodes before the previous one
	inVain   int      // so many episodes in a row have reached no state of the goal
}

func newSeries(r *run) *series {
	c := composer{runState: r.runState, caller: &r.caller, faults: &r.faults, leader: &r.leader}
	return &series{runState: r.runState, caller: &r.caller, goals: r.goals, run: r, began: r.at.Cost, composer: c}
}

// Episodes is the scene of the few steps that lead to the states of a goal, repeated with edits.
// It ends when the run is long enough, or when the episodes no longer reach the goal. The cluster may then be in
// a state that it cannot leave.
func Episodes(r *run) {
	s := newSeries(r)
	const mostInVain = 4
	s.caller.focusOnNewObject()
	s.Table.Sampled(s.plan.Goal)
	s.composer.skipped = s.RNG.Next()
	s.composer.skipped &= s.RNG.Next() // so that it leaves out a quarter of them
	s.awaitService()
	for s.inVain < mostInVain && r.going() && !r.spent(s.plan.Length) && !s.isBusy() && len(s.s.Steps) < feature.MaxSteps-mostTimes {
		unchecked := s.Table.Unchecked()
		if from := s.neighborOfHole(); from != nil {
			s.varyLead(from)
		} else {
			s.sample(s.promisingEpisode())
		}
		if WorkloadOf(r.Spec) == AllRequests && s.Table.Unchecked() > unchecked { // further requests could erase its evidence
			return
		}
	}
}

// sample plays an episode, and returns the states of the goal that have come meanwhile. Some of those are due to
// the episode before, since a server that is back needs a while to catch up.
func (s *series) sample(e *episode) []*feature.Feature {
	s.began = s.at.Cost
	s.playEpisode(e)
	e.cost = s.at.Cost - s.began
	s.episodes++
	s.episodeCost.add(e.cost)
	way := []*episode{s.previous, e}
	if s.previous == nil {
		way = way[1:]
	}
	sampled, gain := s.Table.Sampled(s.plan.Goal), 0.0
	for _, f := range sampled {
		l := s.leadTo(f)
		l.samples++
		gain += 1 / math.Sqrt(l.samples)
		if l.episodes == nil || costOf(way) < costOf(l.episodes)*2*s.RNG.Float64() { // the cheapest may have been lucky
			l.episodes = way
		}
	}
	if s.previous != nil {
		s.model(s.plan.Goal).learn(s.traitsOf(s.previous), math.Sqrt(s.gain)+math.Sqrt(gain), costOf(way)/2/(1+s.episodeCost.value))
		for i := range s.previous.phases {
			s.subjects = append(s.subjects, s.previous.phases[i].subject())
		}
	}
	s.previous = e
	s.gain = gain
	s.inVain++
	if gain > 0 {
		s.inVain = 0
	}
	return sampled
}

func costOf(episodes []*episode) (sum float64) {
	for _, e := range episodes {
		sum += e.cost
	}
	return sum
}

func (g *goals) model(goal string) *model {
	if g.models[goal] == nil {
		g.models[goal] = &model{with: map[trait]worth{}}
	}
	return g.models[goal]
}

// promisingEpisode draws some new episodes, and prefers those for which the model predicts most.
func (s *series) promisingEpisode() *episode {
	var drawn [24]*episode
	return drawn[s.pick(len(drawn), func(i int) float64 {
		drawn[i] = s.composer.newEpisode()
		return s.promise(drawn[i])
	})]
}

// varyLead plays the episodes that have led to a state, with a few edits that may move one of its points to a hole.
func (s *series) varyLead(from *feature.Feature) {
	l := s.leadTo(from)
	l.tries++
	way := ordered.Map(l.episodes, (*episode).clone)
	if way == nil { // the last steps of another run are seldom all that has led there
		way, l.tries = []*episode{s.composer.episodeBefore(from.Entry)}, 4*l.tries
	}
	holes, edits := from.Holes(), make([]editKind, s.oneOf(1, 2, 3))
	point := s.pick(len(holes), func(i int) float64 { return holes[i] })
	for i := range edits {
		k := s.RNG.Intn(len(way))
		way[k], edits[i] = s.editFor(way[k], from.Topic, point)
	}
	var sampled []*feature.Feature
	further := s.shiftTo(way[0]) + len(s.Machines) - way[0].shift%len(s.Machines)
	for i := 0; i < len(way) && s.run.going() && !s.isBusy(); i++ {
		way[i].shift = (way[i].shift + further) % len(s.Machines)
		sampled = append(sampled, s.sample(way[i])...)
	}
	for _, edit := range edits {
		s.creditEdit(edit, from, sampled)
	}
}

// neighborOfHole draws a state of the goal, or returns nil if the next episode is to be a new one, as most are at
// first. It prefers states that are next to holes, rare, little tried and cheap to reach.
func (s *series) neighborOfHole() *feature.Feature {
	const anyway = 0.05 // holes; the values of a set have no neighbors
	const newOneIn, firstNew = 3, 200
	if s.RNG.Intn(firstNew+s.episodes) < firstNew || s.oneIn(newOneIn) || !s.uses(neighborsRule) {
		return nil
	}
	return feature.Draw(s.RNG, s.Table.All(feature.Written), func(f *feature.Feature) float64 {
		holes := anyway
		if !f.IsOf(s.plan.Goal) || f.Entry == nil && s.leadTo(f).episodes == nil {
			return 0
		}
		for _, n := range f.Holes() {
			holes += n
		}
		l := s.leadTo(f)
		if l.episodes != nil {
			holes *= 2 * s.episodeCost.value / (1 + costOf(l.episodes)/2 + s.episodeCost.value)
		}
		return f.Topic.Weight * holes / (1 + l.samples + l.tries)
	})
}

// editFor draws a few edits of an episode, and prefers those of them that have moved a point before.
func (s *series) editFor(e *episode, topic *feature.Topic, point int) (*episode, editKind) {
	const drawn = 6
	if !s.uses(leversRule) {
		return s.composer.edited(e)
	}
	var episodes [drawn]*episode
	var kinds [drawn]editKind
	i := s.pick(drawn, func(i int) float64 {
		episodes[i], kinds[i] = s.composer.edited(e)
		rate := s.levers[lever{topic, point, kinds[i]}].rate()
		return rate * rate * s.promise(episodes[i])
	})
	return episodes[i], kinds[i]
}

// creditEdit notes which points of a bin an edit of its episode has moved. A move to a common bin says little,
// since most episodes get there.
func (s *series) creditEdit(edit editKind, from *feature.Feature, sampled []*feature.Feature) {
	for point := range from.Holes() {
		key, moved := lever{from.Topic, point, edit}, 0.0
		for _, f := range sampled {
			if from.DiffersIn(f) == point {
				moved = max(moved, 1/math.Sqrt(s.leads[f].samples))
			}
		}
		s.levers[key] = leverage{s.levers[key].tries + 1, s.levers[key].moves + moved}
	}
}

// greed is the power of its predicted gain by which a choice is weighted.
const greed = 3

// promise returns the weight of an episode among others that have been drawn.
func (s *series) promise(e *episode) float64 {
	return math.Pow(s.model(s.plan.Goal).predict(s.traitsOf(e)), greed) + math.SmallestNonzeroFloat32
}
