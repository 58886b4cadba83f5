//go:build go1.27

package feature

import (
	"cmp"
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/mutate"
)

// This file keeps the ways to the stages of suspicions, which are their entries, and chooses among them.

const (
	// A stage is drawn stageRatio times as often as the one before it. Once runs have passed all stages without harm, other
	// ways to the last one matter more.
	stageRatio, answeredRatio = 3.0, 1.0

	// One run in so many begins with a new cluster, since all ways so far may be dead ends.
	newClusterOneIn = 4

	// recordShare is the weight of the best near miss or record, where the stage before it has 1. A goroutine can be
	// held only at a stage.
	recordShare = 0.4

	// completeShare is what is left of the turns of a suspicion once a run has passed its last stage.
	completeShare = 0.25

	// A stage keeps maxWays entries, since they keep different values, and leave the cluster in different states. One makes
	// room for a new one once runs from it have cost wornTries usual runs.
	maxWays, wornTries = 6, 3
)

// PickNear draws a feature with an entry by its nearness to a stage. It returns nil if there is none.
func (t *Table) PickNear(r *mutate.RNG, stage *Topic) *Feature {
	return t.pickWay(r, func(f *Feature) float64 { return stage.Nearness(f.Topic) })
}

// PickPlace draws a feature with an entry at a stage of a suspicion or at its place, among those that few runs reach. It
// returns nil if there is none.
func (t *Table) PickPlace(r *mutate.RNG, suspicion string) *Feature {
	const commonShare = 0.5
	return t.pickWay(r, func(f *Feature) float64 {
		isAtStage := func(s *Topic) bool { return s.Suspicion == suspicion && s.Stage != nil && s.Nearness(f.Topic) > 0 }
		if f.IsRecord() || t.frequency(f) > commonShare || !slices.ContainsFunc(t.topics, isAtStage) {
			return 0
		}
		return 1 / (1 + f.runs)
	})
}

// pickWay draws a written state that has an entry, and gives its next entry its turn. Lesser records weigh less.
func (t *Table) pickWay(r *mutate.RNG, weight func(*Feature) float64) *Feature {
	drawn := Draw(r, t.kinds[Written], func(f *Feature) float64 {
		switch {
		case f.Entry == nil || f.Topic == nil:
			return 0
		case f.IsRecord():
			return weight(f) * recordShare * f.Topic.levelWeight(f) / topWeight
		}
		return weight(f)
	})
	if drawn != nil {
		drawn.drawWay(r)
	}
	return drawn
}

// PickStage draws a suspicion, and then one of its features that has an entry. It prefers the furthest stages, and
// those that have had little effort. The feature is nil if the run is to begin with a new cluster.
func (t *Table) PickStage(r *mutate.RNG) (suspicion string, from *Feature) {
	var furthest []*Topic // of each suspicion: the furthest stage that runs have passed, or else the first
	for _, topic := range t.topics {
		if i := slices.IndexFunc(furthest, topic.sharesSuspicion); topic.Stage != nil && i < 0 {
			furthest = append(furthest, topic)
		} else if topic.Stage != nil && topic.states > 0 {
			furthest[i] = topic
		}
	}
	top := Draw(r, furthest, (*Topic).turns)
	hasOnlyMisses := top.states == 0
	if r.Intn(newClusterOneIn) == 0 || hasOnlyMisses && r.Intn(4) > 0 {
		return top.Suspicion, nil
	}
	ratio := stageRatio
	if top.isAnswered() {
		ratio = answeredRatio
	}
	return top.Suspicion, t.pickWay(r, func(f *Feature) float64 {
		if !f.Topic.sharesSuspicion(top) {
			return 0
		}
		behind := top.Passed - f.Topic.Passed
		if f.Topic.IsRequest() { // any run can make that, and one from the stage before may hold a goroutine meanwhile
			behind++
		} else if f.Topic.After.IsRequest() && behind > 0 {
			behind--
		}
		return math.Pow(ratio, -float64(behind)) / (wornTries + f.effort)
	})
}

// isAnswered reports whether the topic is the last stage of a suspicion, and some run has passed it.
func (t *Topic) isAnswered() bool { return t.Completes && t.states > 0 }

// turns returns the claim of a suspicion whose furthest topic this is.
func (t *Topic) turns() float64 {
	if t.isAnswered() {
		return t.Weight * completeShare
	}
	return t.Weight
}

// keepsWays reports whether the feature has several entries, which take turns.
func (f *Feature) keepsWays() bool { return f.Topic != nil && f.Topic.Suspicion != "" }

// addWay offers an entry to such a feature, and reports whether it has taken it. It keeps the cheapest way for each seed.
// The cheapest of all would mostly be of the smallest cluster, which may be a dead end.
func (f *Feature) addWay(e *Entry) bool {
	i := slices.IndexFunc(f.ways, func(way *Entry) bool { return way.Seed == e.Seed || !way.Waits })
	switch {
	case i >= 0 && !f.ways[i].yieldsTo(Point{Cost: e.cost}, e.Waits):
		return false
	case i >= 0:
		f.ways[i] = e
	case !e.Waits && f.ways != nil:
		return false
	case len(f.ways) < maxWays:
		f.ways = append(f.ways, e)
	default:
		worn := slices.MaxFunc(f.ways, byTries)
		if worn.tries < wornTries {
			return false
		}
		f.ways[slices.Index(f.ways, worn)] = e
	}
	return true
}

func byTries(a, b *Entry) int { return cmp.Compare(a.tries, b.tries) }

// drawWay makes one of the ways the entry. It prefers those that have been tried least, and whose trigger comes.
func (f *Feature) drawWay(r *mutate.RNG) {
	const missedWeight = 0.01
	f.Entry = cmp.Or(Draw(r, f.ways, func(e *Entry) float64 {
		if !e.Waits {
			return missedWeight
		}
		return 1 / (1 + e.tries)
	}), f.Entry)
}
