//go:build go1.27

package feature

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/mutate"
)

// This file has what is special about the stages of suspicions. Each is a state, and so are the records of its near
// misses, and those of its max or min.

const (
	// A stage is drawn stageRatio times as often as the one before it.
	stageRatio = 4

	// completeShare is what is left of the turns of a suspicion once a run has passed its last stage.
	completeShare = 0.25

	// maxSpares bounds the further entries of a stage. Ways to one stage keep different values, and leave the cluster in
	// different states, so the cheapest may be a dead end.
	maxSpares = 3
)

// HasSuspicions reports whether some topic is a stage.
func (t *Table) HasSuspicions() bool {
	return slices.ContainsFunc(t.topics, func(topic *Topic) bool { return topic.Suspicion != "" })
}

// PickStage draws a suspicion, and then one of its features that has an entry. It prefers the furthest stages, and
// returns nil if there is none.
func (t *Table) PickStage(r *mutate.RNG) *Feature {
	var reached []*Feature
	var furthest []*Topic // of each suspicion
	for _, f := range t.kinds[Written] {
		if f.Entry == nil || f.Topic == nil || f.Topic.Suspicion == "" {
			continue
		}
		reached = append(reached, f)
		if i := slices.IndexFunc(furthest, f.Topic.sharesSuspicion); i < 0 {
			furthest = append(furthest, f.Topic)
		} else if f.Topic.Passed > furthest[i].Passed {
			furthest[i] = f.Topic
		}
	}
	top := Draw(r, furthest, (*Topic).turns)
	drawn := Draw(r, reached, func(f *Feature) float64 {
		if !f.Topic.sharesSuspicion(top) {
			return 0
		}
		weight := math.Pow(stageRatio, float64(f.Topic.Passed-top.Passed))
		if f.IsRecord() {
			weight *= f.Topic.levelWeight(f) / topWeight
		}
		return weight
	})
	if drawn != nil {
		drawn.rotateEntries()
	}
	return drawn
}

func (t *Topic) sharesSuspicion(other *Topic) bool { return t.Suspicion == other.Suspicion }

// turns returns the claim of a suspicion whose furthest topic this is.
func (t *Topic) turns() float64 {
	weight := max(1, t.Weight) // near misses weigh less than their suspicion
	if t.Completes {
		return weight * completeShare
	}
	return weight
}

// hasRoomForSpare reports whether the feature is a stage that keeps its entry when it gets another.
func (f *Feature) hasRoomForSpare() bool {
	return f.Topic != nil && f.Topic.Suspicion != "" && !f.IsRecord() && len(f.spares) < maxSpares
}

// lacksWay reports whether the feature is a stage that is to have another entry, whatever that costs.
func (f *Feature) lacksWay(at Point, waits bool) bool {
	return f.hasRoomForSpare() && waits && !at.Prefix
}

// spareEntry keeps the entry of a stage that is about to get another.
func (f *Feature) spareEntry() {
	if f.hasRoomForSpare() && f.Entry != nil && f.Entry.Waits {
		f.spares = append(f.spares, f.Entry)
	}
}

// rotateEntries gives the next entry of a stage its turn. It drops one whose trigger has not come.
func (f *Feature) rotateEntries() {
	if len(f.spares) == 0 {
		return
	}
	if f.Entry.Waits {
		f.spares = append(f.spares, f.Entry)
	}
	f.Entry, f.spares = f.spares[0], f.spares[1:]
}
