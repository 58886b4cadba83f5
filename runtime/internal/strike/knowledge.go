//go:build go1.26

package strike

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/states"
)

// knowledge is what the runs so far have shown of the states.
type knowledge struct {
	table  *states.Table
	topics []topicLog  // by index
	states []*stateLog // by index
	ends   []*stateLog // the states that have a way

	runs, drawn, continued uint64
	visits, tasks          uint64
	commonWeight           float64 // of the states that a usual run visits
	risingUntil            uint64  // the run until which a max counts as rising

	slots []ijon.Touch // memory for retireRecords
}

type topicLog struct {
	weight float64   // 0 if the topic does not guide this search
	ops    []float64 // the credit of each operation for its visits, or nil
	common float64   // how many of its states a usual run visits
	best   *stateLog // of a record
	led    uint64    // new states that have come after a strike at the topic
	cost   uint64    // steps that were drawn after such a strike
}

type stateLog struct {
	*states.State
	topic *topicLog

	visits, strikes uint64
	runs            uint64 // that have visited it
	latestRun       uint64
	turn            int // of its latest action; see actionOf

	way    *way
	chosen uint64 // runs that have continued a way to it
	holes  int    // bins of its cross that differ in one point, and that no run has reached
}

func (l *stateLog) guides() bool { return l.Guides && l.topic.weight > 0 }

func newKnowledge(table *states.Table, goal string) knowledge {
	k := knowledge{table: table, topics: make([]topicLog, len(table.Topics))}
	for i, topic := range table.Topics {
		switch {
		case goal != "" && topic.Goal != goal:
		case topic.Kind == states.Check:
			k.topics[i].weight = checkWeight
		default:
			k.topics[i].weight = float64(max(topic.Weight, 1))
		}
	}
	return k
}

func (k *knowledge) logOf(state *states.State) *stateLog {
	for len(k.states) <= state.Index {
		next := k.table.States[len(k.states)]
		k.states = append(k.states, &stateLog{State: next, topic: &k.topics[next.Topic.Index]})
	}
	return k.states[state.Index]
}

// recountEvery is the number of runs between two passes over all states, once the search has made as many.
const recountEvery = 16

func (k *knowledge) beginRun() {
	if k.runs < recountEvery || k.runs%recountEvery == 0 {
		k.countCommon()
	}
	k.runs++
}

func (k *knowledge) countCommon() {
	k.commonWeight = 0
	for i, topic := range k.table.Topics {
		t := &k.topics[i]
		t.common = 0
		for _, state := range topic.States {
			t.common += min(1, float64(k.logOf(state).visits)/float64(max(k.runs, 1)))
		}
		k.commonWeight += t.weight * min(t.common, mostCommon)
	}
}

// count counts a visit, and reports whether it is the state's first in this run. Struck is the state of the latest
// strike, or nil.
func (k *knowledge) count(at, struck *stateLog) (isFirst bool) {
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
func (k *knowledge) discover(at, struck *stateLog) {
	if struck != nil {
		struck.topic.led++
	}
	if best := at.topic.best; at.Topic.Kind == states.Record && (best == nil || at.Rank > best.Rank) {
		at.topic.best = at
	}
	for neighbor := range at.Neighbors {
		if neighbor == nil || k.logOf(neighbor).runs == 0 {
			at.holes++
		} else {
			k.logOf(neighbor).holes--
		}
	}
}

// retireRecords ends the guidance of each max whose clause until has been true in the latest run.
func (k *knowledge) retireRecords() {
	k.slots = ijon.Run{}.Touched(ijon.Slots, k.slots[:0])
	for _, slot := range k.slots {
		if topic := k.table.TopicOf(slot.ID); slot.Retired && topic != nil && topic.Kind == states.Record {
			k.topics[topic.Index].weight = 0
		}
	}
}

// Steering returns what the search has reached and tried.
func (k *knowledge) Steering() *wire.Steering {
	all := &wire.Steering{Runs: k.drawn, Replays: k.continued, Adopted: k.runs - min(k.drawn, k.runs)}
	for i, topic := range k.table.Topics {
		t := wire.Topic{Name: topic.Name, States: len(topic.States), Led: k.topics[i].led, Cost: k.topics[i].cost}
		for _, state := range topic.States {
			if strikes := k.logOf(state).strikes; strikes > 0 {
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
