//go:build go1.27

package strike

import (
	"math"

	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// knowledge is what the runs so far have shown of the states. A topic is an annotation, such as "role", and a state is
// a topic with one value, such as "role = Leader". A way is a saved list of steps that leads to a state; see ways.go.
type knowledge struct {
	table        *states.Table
	topics       []topicStats  // indexed by Topic.Index
	states       []*stateStats // indexed by State.Index
	destinations []*stateStats // the states to which a way is kept

	runs      uint64 // all runs, including the current run
	drawn     uint64 // the runs that the search has drawn; the rest come from the corpus
	continued uint64 // the drawn runs that have used a way
	visits    uint64 // the visits of all states
	tasks     uint64 // the tasks of the nodes, without the replayed parts of runs

	weightPerRun float64 // the total weight of the states that a typical run visits
	risingUntil  uint64  // after a "max" annotation has improved, ways are used more often until this run

	// checksShare is the part of the topics' weight that belongs to checks. A run passes thousands of checks, and strikes
	// at few. So only this share of the runs hears of them, and makes all those strikes.
	checksShare float64

	slots []probe.Touch // a buffer that retireRecords reuses
}

// A topicStats has the statistics of one annotation, or of one item of a covergroup.
type topicStats struct {
	weight         float64     // 0 if the topic does not guide this search
	opCredits      []float64   // how much each operation has contributed to visits of the topic, or nil
	statesPerRun   float64     // how many of the topic's states a typical run visits
	best           *stateStats // for a topic such as a max: the state with the best value
	newStatesAfter uint64      // new states that have come after a strike at the topic
	stepsAfter     uint64      // steps that were drawn after such a strike
}

// A stateStats has the statistics of one state.
type stateStats struct {
	*states.State
	topic *topicStats

	visits, strikes uint64
	runs            uint64 // the number of runs that have visited the state
	latestRun       uint64 // the latest of these runs

	way    *way   // steps that lead to the state, or nil
	chosen uint64 // runs that have continued a way to it
	holes  int    // for a bin of a cross: how many neighboring bins no run has reached
}

// guides reports whether the search may strike at the state and keep a way to it.
func (st *stateStats) guides() bool { return st.Guides && st.topic.weight > 0 }

// newKnowledge gives each topic its weight. If the search has a goal, only the topics of that goal get a weight.
func newKnowledge(table *states.Table, goal string) knowledge {
	k := knowledge{table: table, topics: make([]topicStats, len(table.Topics))}
	for i, topic := range table.Topics {
		if goal != "" && topic.Goal != goal {
			continue
		}
		if topic.Kind == states.Check {
			k.topics[i].weight = checkWeight
		} else {
			k.topics[i].weight = float64(max(topic.Weight, 1))
		}
	}
	return k
}

// statsOf returns the statistics of a state, and creates them if the state is new.
func (k *knowledge) statsOf(state *states.State) *stateStats {
	for len(k.states) <= state.Index {
		next := k.table.States[len(k.states)]
		k.states = append(k.states, &stateStats{State: next, topic: &k.topics[next.Topic.Index]})
	}
	return k.states[state.Index]
}

// isTurnOfChecks reports whether the current run is among those of checksShare, which are evenly spread.
func (k *knowledge) isTurnOfChecks() bool {
	return math.Mod(float64(k.runs)*math.Phi, 1) < k.checksShare
}

// recountEvery is the number of runs between two calls of estimateStatesPerRun, which passes over all states. At the
// start of a search the counts change quickly, so every run calls it.
const recountEvery = 16

func (k *knowledge) beginRun() {
	if k.runs < recountEvery || k.runs%recountEvery == 0 {
		k.estimateStatesPerRun()
	}
	k.runs++
}

// estimateStatesPerRun estimates how many states a typical run visits. A state with at least one visit per run counts
// fully, and a state with one visit in ten runs counts as a tenth.
func (k *knowledge) estimateStatesPerRun() {
	k.weightPerRun = 0
	var weightOfAll, weightOfChecks float64
	for i, topic := range k.table.Topics {
		t := &k.topics[i]
		if topic.Kind == states.Check {
			weightOfChecks += t.weight
		}
		if topic.Kind == states.Check || len(topic.States) > 0 && !topic.Observe {
			weightOfAll += t.weight
		}
		t.statesPerRun = 0
		for _, state := range topic.States {
			visitsPerRun := float64(k.statsOf(state).visits) / float64(max(k.runs, 1))
			t.statesPerRun += min(1, visitsPerRun)
		}
		k.weightPerRun += t.weight * min(t.statesPerRun, mostStatesPerRun)
	}
	k.checksShare = weightOfChecks / max(weightOfAll, checkWeight)
}

// countVisit counts a visit, and reports whether it is the state's first in this run. Struck is the state of the run's
// latest strike, or nil.
func (k *knowledge) countVisit(at, struck *stateStats) (isFirst bool) {
	k.visits++
	at.visits++
	if at.latestRun == k.runs {
		return false
	}
	at.latestRun = k.runs
	at.runs++
	if at.runs == 1 {
		k.discover(at, struck)
	}
	return true
}

// discover notes the first visit of a state.
func (k *knowledge) discover(at, struck *stateStats) {
	if struck != nil {
		struck.topic.newStatesAfter++
	}
	isBest := at.topic.best == nil || at.Rank > at.topic.best.Rank
	if isBest && at.Topic.Kind == states.Record {
		at.topic.best = at
	}
	for neighbor := range at.Neighbors {
		isUnreached := neighbor == nil || k.statsOf(neighbor).runs == 0
		if isUnreached {
			at.holes++
		} else {
			k.statsOf(neighbor).holes-- // the new state was one of the neighbor's holes
		}
	}
}

// retireRecords stops a topic such as a max from guiding the search once its "until" condition has been true.
func (k *knowledge) retireRecords() {
	k.slots = probe.Run{}.Touched(probe.Slots, k.slots[:0])
	for _, slot := range k.slots {
		topic := k.table.TopicOf(slot.ID)
		if slot.Retired && topic != nil && topic.Kind == states.Record {
			k.topics[topic.Index].weight = 0
		}
	}
}

// Steering returns what the search has reached and tried.
func (k *knowledge) Steering() *wire.Steering {
	all := &wire.Steering{Runs: k.drawn, Replays: k.continued, Adopted: k.runs - min(k.drawn, k.runs)}
	for i, topic := range k.table.Topics {
		t := wire.Topic{Name: topic.Name, States: len(topic.States), Led: k.topics[i].newStatesAfter, Cost: k.topics[i].stepsAfter}
		for _, state := range topic.States {
			if strikes := k.statsOf(state).strikes; strikes > 0 {
				t.Struck++
				t.Strikes += strikes
			}
		}
		all.States += t.States
		all.Struck += t.Struck
		all.Strikes += t.Strikes
		all.Topics = append(all.Topics, t)
	}
	return all
}
