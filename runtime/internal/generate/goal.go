//go:build go1.26

package generate

import (
	"math"

	"github.com/ijongo/ijongo/runtime/internal/feature"
)

// This file chooses the episodes of a run for a goal. Each state of the goal keeps an episode that has led to it.
// What decides a bin happens before its sample, so a hole is closed by an edit of a neighbor's episode.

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

func (g *Generator) leadTo(f *feature.Feature) *lead {
	if g.leads[f] == nil {
		g.leads[f] = new(lead)
	}
	return g.leads[f]
}

// A series is the episodes of a run.
type series struct {
	previous *episode // or nil
	gain     float64  // during that one
	began    float64  // the cost of the run before the current one
	subjects []string // of the episodes before that one
	omitted  uint64   // the operations that its new phases leave out, by their index modulo 64
	inVain   int      // so many in a row have reached no state of the goal
	over     bool     // the series has ended, and so must its run
}

// goalScene plays episodes until the run is long enough, or until they no longer reach the goal. The cluster may
// then be in a state that it cannot leave.
func (r *run) goalScene() {
	const mostInVain = 4
	defer func() { r.series.over = true }()
	r.focusOnNewObject()
	r.Table.Sampled(r.plan.Goal)
	r.series.began, r.series.omitted = r.at.Cost, r.RNG.Next()
	r.series.omitted &= r.RNG.Next() // so that it leaves out a quarter of them
	r.awaitService()
	for r.series.inVain < mostInVain && r.going() && !r.spent(r.plan.Length) && !r.isBusy() && len(r.s.Steps) < feature.MaxSteps-mostTimes {
		unchecked := r.Table.Unchecked()
		if from := r.neighborOfHole(); from != nil {
			r.varyLead(from)
		} else {
			r.sample(r.promisingEpisode())
		}
		if WorkloadOf(r.Spec) == AllCalls && r.Table.Unchecked() > unchecked { // further calls could erase its evidence
			return
		}
	}
}

// sample plays an episode, and returns the states of the goal that have come meanwhile. Some of those are due to
// the episode before, since a server that is back needs a while to catch up.
func (r *run) sample(e *episode) []*feature.Feature {
	s := &r.series
	s.began = r.at.Cost
	r.playEpisode(e)
	e.cost = r.at.Cost - s.began
	r.episodes++
	r.episodeCost.add(e.cost)
	way := []*episode{s.previous, e}
	if s.previous == nil {
		way = way[1:]
	}
	sampled, gain := r.Table.Sampled(r.plan.Goal), 0.0
	for _, f := range sampled {
		l := r.leadTo(f)
		l.samples++
		gain += 1 / math.Sqrt(l.samples)
		if l.episodes == nil || costOf(way) < costOf(l.episodes)*2*r.RNG.Float64() { // the cheapest may have been lucky
			l.episodes = way
		}
	}
	if s.previous != nil {
		r.model().learn(r.traitsOf(s.previous), math.Sqrt(s.gain)+math.Sqrt(gain), costOf(way)/2/(1+r.episodeCost.value))
		for i := range s.previous.phases {
			s.subjects = append(s.subjects, s.previous.phases[i].subject())
		}
	}
	s.previous, s.gain, s.inVain = e, gain, s.inVain+1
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

func (r *run) model() *model {
	if r.models[r.plan.Goal] == nil {
		r.models[r.plan.Goal] = &model{with: map[trait]worth{}}
	}
	return r.models[r.plan.Goal]
}

// promisingEpisode draws some new episodes, and prefers those for which the model predicts most.
func (r *run) promisingEpisode() *episode {
	var drawn [24]*episode
	return drawn[r.pick(len(drawn), func(i int) float64 {
		drawn[i] = r.newEpisode()
		return r.promise(drawn[i])
	})]
}

// varyLead plays the episodes that have led to a state, with a few edits that may move one of its points to a hole.
func (r *run) varyLead(from *feature.Feature) {
	l := r.leadTo(from)
	l.tries++
	var way []*episode
	for _, e := range l.episodes {
		way = append(way, e.clone())
	}
	if way == nil { // the last steps of another run are seldom all that has led there
		way, l.tries = []*episode{r.episodeBefore(from.Entry)}, 4*l.tries
	}
	holes, edits := from.Holes(), make([]editKind, r.oneOf(1, 2, 3))
	point := r.pick(len(holes), func(i int) float64 { return holes[i] })
	for i := range edits {
		k := r.RNG.Intn(len(way))
		way[k], edits[i] = r.editFor(way[k], from.Topic, point)
	}
	var sampled []*feature.Feature
	further := r.shiftTo(way[0]) + len(r.Machines) - way[0].shift%len(r.Machines)
	for i := 0; i < len(way) && r.going() && !r.isBusy(); i++ {
		way[i].shift = (way[i].shift + further) % len(r.Machines)
		sampled = append(sampled, r.sample(way[i])...)
	}
	for _, edit := range edits {
		r.creditEdit(edit, from, sampled)
	}
}

// neighborOfHole draws a state of the goal, or returns nil if the next episode is to be a new one, as most are at
// first. It prefers states that are next to holes, rare, little tried and cheap to reach.
func (r *run) neighborOfHole() *feature.Feature {
	const anyway = 0.05 // holes; the values of a set have no neighbors
	const newOneIn, firstNew = 3, 200
	if r.RNG.Intn(firstNew+r.episodes) < firstNew || r.oneIn(newOneIn) || !r.uses(neighborsRule) {
		return nil
	}
	all := r.Table.All(feature.Written)
	drawn := r.pick(len(all), func(i int) float64 {
		f, holes := all[i], anyway
		if !f.IsOf(r.plan.Goal) || f.Entry == nil && r.leadTo(f).episodes == nil {
			return 0
		}
		for _, n := range f.Holes() {
			holes += n
		}
		l := r.leadTo(f)
		if l.episodes != nil {
			holes *= 2 * r.episodeCost.value / (1 + costOf(l.episodes)/2 + r.episodeCost.value)
		}
		return f.Topic.Weight * holes / (1 + l.samples + l.tries)
	})
	if drawn < 0 {
		return nil
	}
	return all[drawn]
}

// editFor draws a few edits of an episode, and prefers those of them that have moved a point before.
func (r *run) editFor(e *episode, topic *feature.Topic, point int) (*episode, editKind) {
	const drawn = 6
	if !r.uses(leversRule) {
		return r.edited(e)
	}
	var episodes [drawn]*episode
	var kinds [drawn]editKind
	i := r.pick(drawn, func(i int) float64 {
		episodes[i], kinds[i] = r.edited(e)
		rate := r.levers[lever{topic, point, kinds[i]}].rate()
		return rate * rate * r.promise(episodes[i])
	})
	return episodes[i], kinds[i]
}

// creditEdit notes which points of a bin an edit of its episode has moved. A move to a common bin says little,
// since most episodes get there.
func (r *run) creditEdit(edit editKind, from *feature.Feature, sampled []*feature.Feature) {
	for point := range from.Holes() {
		key, moved := lever{from.Topic, point, edit}, 0.0
		for _, f := range sampled {
			if from.DiffersIn(f) == point {
				moved = math.Max(moved, 1/math.Sqrt(r.leads[f].samples))
			}
		}
		r.levers[key] = leverage{r.levers[key].tries + 1, r.levers[key].moves + moved}
	}
}

// greed is the power of its predicted gain by which a choice is weighted.
const greed = 3

// promise returns the weight of an episode among others that have been drawn.
func (r *run) promise(e *episode) float64 {
	return math.Pow(r.model().predict(r.traitsOf(e)), greed) + math.SmallestNonzeroFloat32
}
