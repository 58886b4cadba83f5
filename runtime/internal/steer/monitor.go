package steer

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// A Monitor tells the machines which states the search wants, and the search which ones they
// have visited. It lies in their shared memory, and is how feedback crosses a pause.
//
// The first wanted visit during an open step claims that step: it makes itself the trigger. No
// earlier visit of the same state can have come since the step before, as that would have been
// wanted too. So the run is the one that "when STATE" makes, which needs no monitor.
//
// What the machines call must not allocate or take simulated time. The hash functions of package
// ijon do both in a steered run, where they note their arguments.
type Monitor struct {
	Wants

	reached     [topicSlots]score // the best of the run
	claimed     observation
	passed      [maxWantedSites]bool // the harness's own code has visited that wanted site
	numObserved int
	observed    [maxObserved]observation // new states, claimed or not
}

// Wants is the part of a [Monitor] that the search writes.
type Wants struct {
	On    bool   // or else nothing is noted
	Calls uint32 // the wanted rare system calls, as in abi.Trigger

	novel  bool // new states are wanted
	topics [topicSlots]topicSlot
	states [stateSlots]stateSlot

	retired [retiredSlots]uint64 // the instances whose records no longer count

	sites              [maxWantedSites]int32 // that are wanted, though they are no states
	heard              [maxChosen]int32      // those that are states
	numSites, numHeard int
}

const (
	// The tables are at most half full.
	topicSlots   = 1 << 11
	stateSlots   = 1 << 12
	retiredSlots = 1 << 10

	maxChosen   = 256
	maxObserved = 32 // between two pauses; the others are still new when they come again
)

// A topicSlot is a topic, by the Key of its name.
type topicSlot struct {
	key     uint64
	valued  bool // a visit without a value cannot be named
	changes bool // only visits that change the value count
	grows   bool // it has room for new values
	spans   bool // only the harness sees all its visits, so none can claim a step

	// Of records:
	retired   bool   // for all instances
	threshold uint64 // the least wanted rank
	best      uint64 // of the search
}

// counts reports whether a visit is one of a state of the topic.
func (t *topicSlot) counts(v *abi.Visit) bool {
	unchanged, unnamed := t.changes && !v.Changed, t.valued && v.Value == 0
	return t.key != 0 && !unchanged && !unnamed
}

// A stateSlot is a known state, by stateKey.
type stateSlot struct {
	key          uint64
	wanted, seen bool
}

// A score is where a visit was and, of a record, its rank and the instance that has set it.
type score struct {
	rank, by uint64
	last     bool // the condition of until has been true
	clients  bool // on their machine
}

func scoreOf(v *ijon.Visit, clients bool) score { return score{v.Rank, v.By, v.Retired, clients} }

// An observation is a visit as text.
type observation struct {
	score
	key         uint64
	step        int // whose cue the harness was waiting for
	name, value Text
}

// Key returns what stands for the name or value of a state. That of "" is 0, which is any.
func Key(text string) uint64 {
	if text == "" {
		return 0
	}
	h := uint64(0xcbf29ce484222325) // FNV-1a; each visit comes here, so it must not allocate
	for i := 0; i < len(text); i++ {
		h = (h ^ uint64(text[i])) * 0x100000001b3
	}
	return h | 1
}

func stateKey(name, value uint64) uint64 { return (name*0x100000001b3 ^ value) | 1 }

// spread scatters keys whose texts differ only in their last byte.
func spread(key uint64) uint64 { return key * 0x9e3779b97f4a7c15 >> 40 }

// topic returns the slot of a key, or the free one where it belongs.
func (w *Wants) topic(key uint64) int {
	i := spread(key) % topicSlots
	for w.topics[i].key != key && w.topics[i].key != 0 {
		i = (i + 1) % topicSlots
	}
	return int(i)
}

// state is like topic.
func (w *Wants) state(key uint64) int {
	i := spread(key) % stateSlots
	for w.states[i].key != key && w.states[i].key != 0 {
		i = (i + 1) % stateSlots
	}
	return int(i)
}

// instance is like topic, for an instance of a ranked topic. It also returns the key.
func (w *Wants) instance(topic int, by uint64) (slot int, key uint64) {
	key = stateKey(w.topics[topic].key, by<<1)
	i := spread(key) % retiredSlots
	for w.retired[i] != key && w.retired[i] != 0 {
		i = (i + 1) % retiredSlots
	}
	return int(i), key
}

// guides reports whether the records of an instance still count.
func (w *Wants) guides(topic int, by uint64) bool {
	i, _ := w.instance(topic, by)
	return w.retired[i] == 0 && !w.topics[topic].retired
}

// Reset prepares the monitor for a new run, in which it notes nothing.
func (l *Monitor) Reset() {
	if l.On {
		*l = Monitor{}
	}
}

// Want prepares the monitor for the time until the next pause.
func (l *Monitor) Want(w *Wants) { l.Wants, l.numObserved, l.passed = *w, 0, [maxWantedSites]bool{} }

// A Moment says where a visit is.
type Moment struct {
	Step    int  // whose cue the harness waits for
	Clients bool // on their machine
}

// See notes a visit, and reports whether it is wanted.
func (l *Monitor) See(v *abi.Visit, seen *ijon.Visit, at Moment) bool {
	if !l.On || len(seen.Name) > MaxText || len(seen.Value) > MaxText {
		return false
	}
	i := l.topic(v.Name)
	t := &l.topics[i]
	if !t.counts(v) {
		return false
	}
	if seen.Rank != 0 {
		if seen.Rank <= l.reached[i].rank || !l.guides(i, seen.By) {
			return false
		}
		if l.reached[i] = scoreOf(seen, at.Clients); seen.Rank > t.best {
			l.observe(v.Name, seen, at)
		}
		return seen.Rank >= t.threshold
	}
	key := stateKey(v.Name, clientsKey(v.Value, at.Clients))
	if s := &l.states[l.state(key)]; s.key != 0 {
		s.seen = true
		return s.wanted && !t.spans
	}
	if t.grows {
		l.observe(key, seen, at)
	}
	return t.grows && l.novel && !t.spans
}

// observe notes the first visit of a new state, or the last record of a topic.
func (l *Monitor) observe(key uint64, seen *ijon.Visit, at Moment) {
	i := 0
	for i < l.numObserved && l.observed[i].key != key {
		i++
	}
	switch {
	case i == maxObserved:
		return
	case i == l.numObserved:
		l.numObserved++
	case seen.Rank == 0:
		return
	}
	l.observed[i].set(key, seen, at)
}

func (o *observation) set(key uint64, seen *ijon.Visit, at Moment) {
	o.key, o.score, o.step = key, scoreOf(seen, at.Clients), at.Step
	o.name.Set(seen.Name)
	o.value.Set(seen.Value)
}

func (o *observation) text() (name, value string) {
	return o.name.String(), o.value.String()
}

// Claim makes a wanted visit the trigger of the open step.
func (l *Monitor) Claim(t *abi.Trigger, v *abi.Visit, seen *ijon.Visit, at Moment) {
	*t = abi.Trigger{Machines: t.Machines, Name: v.Name, Value: v.Value, Becomes: l.topics[l.topic(v.Name)].changes}
	if at.Clients {
		t.Machines = 1 // machine 0
	}
	l.claimed.set(v.Name, seen, at)
}
