//go:build go1.27

package monitor

import (
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Monitor lies in the memory that the machines of a run share. It has no pointers.
type Monitor struct {
	on      bool // or else nothing is noted
	known   Known
	reached [2 * MaxTopics]uint64 // the best rank of the run, by the slot of the topic

	// The rest is about the time since the last pause.
	Calls  uint32 // the wanted rare system calls, as in abi.Trigger
	novel  bool
	wanted stateSet
	sites  wantedSites

	seen      stateSet
	visits    [MaxStates]Visit
	numVisits int
	news      [maxNews]News
	numNews   int

	Claimed News // the visit that has claimed the open step
}

// maxNews bounds the new states between two pauses. The others are still new when they come again.
const maxNews = 32

// Wants are the visits that may claim the open step.
type Wants struct {
	Known  *Known
	States []int   // by their number in Known
	Sites  []int32 // by their number in probe.Sites
	Calls  uint32  // rare system calls, as in abi.Trigger
	Novel  bool    // any state that is not known, and any record that is better than the known ones
}

type stateSet [MaxStates / 64]uint64

func (s *stateSet) add(id int)      { s[id/64] |= 1 << uint(id%64) }
func (s *stateSet) has(id int) bool { return s[id/64]>>uint(id%64)&1 != 0 }

// A Moment says where and when a visit is.
type Moment struct {
	Step    int  // whose cue the harness waits for
	Request int  // 1 + the step whose call the goroutine works for, or 0
	Clients bool // it is on their machine
	Server  int  // otherwise, the index of its machine
}

// A Visit is the first one of a known state since the last pause.
type Visit struct {
	State int
	Moment
}

// News is a visit by the name of its state, which is new or a record.
type News struct {
	Moment
	Name, Value Text

	Rank, By uint64 // of a record, and the instance that has set it
	Retired  bool   // the condition of its until has been true

	key uint64
}

func (n *News) set(key uint64, seen *probe.NamedVisit, at Moment) {
	n.key, n.Moment, n.Rank, n.By, n.Retired = key, at, seen.Rank, seen.By, seen.Retired
	n.Name.Set(seen.Name)
	n.Value.Set(seen.Value)
}

// Reset prepares the monitor for a new run, in which it notes nothing.
func (m *Monitor) Reset() {
	if m.on {
		*m = Monitor{}
	}
}

// Want prepares the monitor for the time until the next pause.
func (m *Monitor) Want(w *Wants) {
	if m.known.version != w.Known.version {
		m.known = *w.Known
	}
	m.on = true
	m.Calls = w.Calls
	m.novel = w.Novel
	m.wanted, m.seen, m.numVisits, m.numNews = stateSet{}, stateSet{}, 0, 0
	for _, id := range w.States {
		m.wanted.add(id)
	}
	m.sites.set(w.Sites)
}

// Visits returns the visits of known states since the last pause. They are valid until the next one.
func (m *Monitor) Visits() []Visit { return m.visits[:m.numVisits] }

// News is like Visits. It returns the first visit of each new state, and the best record of each topic
// if that is as good as one that the search keeps.
func (m *Monitor) News() []News { return m.news[:m.numNews] }

// See notes a visit, and reports whether it is wanted.
func (m *Monitor) See(v *abi.Visit, seen *probe.NamedVisit, at Moment) bool {
	if !m.on || len(seen.Name) > MaxText || len(seen.Value) > MaxText {
		return false
	}
	slot := m.known.topic(v.Name)
	t := &m.known.topics[slot]
	if t.key == 0 || t.Changes && !v.Changed || t.Valued && v.Value == 0 {
		return false
	}
	if seen.Rank != 0 {
		return m.seeRecord(slot, v, seen, at)
	}
	key := stateKey(v.Name, v.Value, at.Clients)
	known, wanted := m.visit(key, at)
	if !known && !t.Full {
		m.report(key, seen, at)
		wanted = m.novel
	}
	return wanted && !t.Spans
}

// seeRecord is See for the topic in a slot, whose values are records.
func (m *Monitor) seeRecord(slot int, v *abi.Visit, seen *probe.NamedVisit, at Moment) bool {
	if seen.Rank <= m.reached[slot] || !m.known.guides(v.Name, seen.By) {
		return false
	}
	m.reached[slot] = seen.Rank
	t := &m.known.topics[slot]
	if seen.Rank >= t.Least {
		m.report(v.Name, seen, at)
	}
	_, wanted := m.visit(stateKey(v.Name, 0, false), at)
	return wanted || m.novel && seen.Rank > t.Best
}

// visit notes the visit of a state, if that is known.
func (m *Monitor) visit(key uint64, at Moment) (known, wanted bool) {
	s := &m.known.states[m.known.state(key)]
	if s.key == 0 {
		return false, false
	}
	if !m.seen.has(s.id) {
		m.seen.add(s.id)
		m.visits[m.numVisits] = Visit{s.id, at}
		m.numVisits++
	}
	return true, m.wanted.has(s.id)
}

// report adds to the news. A record replaces the earlier one of its topic.
func (m *Monitor) report(key uint64, seen *probe.NamedVisit, at Moment) {
	i := 0
	for i < m.numNews && m.news[i].key != key {
		i++
	}
	switch {
	case i == maxNews:
		return
	case i == m.numNews:
		m.numNews++
	case seen.Rank == 0:
		return
	}
	m.news[i].set(key, seen, at)
}

// Claim makes a wanted visit the trigger of the open step.
func (m *Monitor) Claim(t *abi.Trigger, v *abi.Visit, seen *probe.NamedVisit, at Moment) {
	*t = abi.Trigger{Machines: t.Machines, Name: v.Name, Value: v.Value, Becomes: m.known.topics[m.known.topic(v.Name)].Changes}
	if at.Clients {
		t.Machines = 1 // machine 0
	}
	m.Claimed.set(v.Name, seen, at)
}
