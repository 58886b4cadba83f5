package cluster

import (
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// A lookout tells the machines which states a search wants, and the search which ones they have
// visited. It is how feedback crosses a pause.
//
// The first wanted visit during an open step claims that step: it makes itself the trigger. No
// earlier visit of the same state can have come since the step before, as that would have been
// wanted too. So the run is the one that "when STATE" makes, which needs no lookout.
//
// Nothing here may allocate or take simulated time.
type lookout struct {
	on      bool
	calls   uint32 // the wanted rare system calls, as in abi.Trigger
	claimed glimpse

	glimpses int
	glimpsed [maxGlimpses]glimpse // new states, claimed or not

	topics [topicSlots]topicSlot
	states [stateSlots]stateSlot
}

const (
	// The tables are at most half full.
	topicSlots = 1 << 11
	stateSlots = 1 << 12

	maxGlimpses = 32 // between two pauses; others are new again when they come again

	// claimMargin is how long before its time a step is no longer open. The harness has to
	// hear of a claim before its timer has any effect.
	claimMargin = 5 * abi.MinLatency * time.Nanosecond
)

// A topicSlot is an annotation or item that steers, by the key of its name.
type topicSlot struct {
	key     uint64
	valued  bool // a visit without a value cannot be named
	changes bool // only visits that change the value count
	grows   bool // new values are wanted

	// Of records:
	bar     uint64 // the least wanted rank
	best    uint64 // of the search
	reached uint64 // in this run
}

// A stateSlot is a known value of a topic, by stateKey.
type stateSlot struct {
	key          uint64
	wanted, seen bool
}

// A glimpse is a visit as text.
type glimpse struct {
	key, rank   uint64
	step        int // whose cue the harness was waiting for
	name, value [maxText]byte
}

func stateKey(name, value uint64) uint64 { return (name*0x100000001b3 ^ value) | 1 }

// topic returns the slot of a key, or the free one where it belongs.
func (l *lookout) topic(key uint64) *topicSlot {
	i := key >> 32
	for l.topics[i%topicSlots].key != key && l.topics[i%topicSlots].key != 0 {
		i++
	}
	return &l.topics[i%topicSlots]
}

// state is like topic.
func (l *lookout) state(key uint64) *stateSlot {
	i := key >> 32
	for l.states[i%stateSlots].key != key && l.states[i%stateSlots].key != 0 {
		i++
	}
	return &l.states[i%stateSlots]
}

// see notes a visit during a step, and reports whether it is wanted.
func (l *lookout) see(v *abi.Visit, seen *ijon.Visit, step int) bool {
	if !l.on || len(seen.Name) > maxText || len(seen.Value) > maxText {
		return false
	}
	t := l.topic(v.Name)
	if t.key == 0 || t.changes && !v.Changed || t.valued && v.Value == 0 {
		return false
	}
	if seen.Rank != 0 {
		if seen.Rank <= t.reached {
			return false
		}
		if t.reached = seen.Rank; seen.Rank > t.best {
			l.glimpse(v.Name, seen, step) // in place of the record before
		}
		return seen.Rank >= t.bar
	}
	key := stateKey(v.Name, v.Value)
	if s := l.state(key); s.key != 0 {
		s.seen = true
		return s.wanted
	}
	if t.grows {
		l.glimpse(key, seen, step)
	}
	return t.grows
}

// glimpse notes the first visit of a new state, or the best of some records.
func (l *lookout) glimpse(key uint64, seen *ijon.Visit, step int) {
	i := 0
	for i < l.glimpses && l.glimpsed[i].key != key {
		i++
	}
	switch {
	case i == maxGlimpses:
		return
	case i == l.glimpses:
		l.glimpses++
	case seen.Rank == 0:
		return
	}
	l.glimpsed[i].set(key, seen, step)
}

func (g *glimpse) set(key uint64, seen *ijon.Visit, step int) {
	*g = glimpse{key: key, rank: seen.Rank, step: step}
	copy(g.name[:], seen.Name)
	copy(g.value[:], seen.Value)
}

// claim makes a visit the trigger of the open step.
func (l *lookout) claim(t *abi.Trigger, v *abi.Visit, seen *ijon.Visit) {
	*t = abi.Trigger{Machines: t.Machines, Name: v.Name, Value: v.Value, Becomes: l.topic(v.Name).changes}
	l.claimed.set(v.Name, seen, 0)
}
