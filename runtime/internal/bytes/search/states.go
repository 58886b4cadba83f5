//go:build go1.27

package search

import (
	"bytes"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// maxStates bounds the saved states that a search keeps, and maxStateEvents the
// events that led to all of them: a state of a small cluster has some ten thousand
// bytes, but one that remembers its history grows.
const (
	maxStates      = 512
	maxStateEvents = 1 << 19
)

// states are the situations that a search can load instead of playing again what led
// there, if the harness saves and loads its system. Each belongs to the start of an
// input, which it keeps in memory. When there are too many, one that was not used for
// long makes room.
type states struct {
	of     map[start]int
	all    []state
	free   []int // of all, that hold nothing
	hand   int
	events int // that led to all
	trust  trust
}

// A start is the start of an input in memory.
type start struct {
	first *byte
	bytes int
}

type state struct {
	saved  probe.Saved
	input  []byte
	events int  // 0 if it holds nothing
	used   bool // since the hand was there
}

// newStates is nil for a search that plays everything from the beginning.
func newStates(l probe.Layout, off bool) *states {
	if off || l.Record == 0 || !probe.CanSave() {
		return nil
	}
	return &states{of: make(map[start]int)}
}

func startOf(input []byte) start {
	if len(input) == 0 {
		return start{}
	}
	return start{&input[0], len(input)}
}

// find is the state at the end of input; nil if none was saved.
func (s *states) find(input []byte) *probe.Saved {
	i, ok := s.of[startOf(input)]
	if !ok || !s.all[i].saved.Ready() {
		return nil
	}
	s.all[i].used = true
	return &s.all[i].saved
}

// room makes room for a state after that many events. keep gives it to an input.
func (s *states) room(events int) (i int) {
	for s.events > 0 && s.events+events > maxStateEvents {
		i = s.drop()
		s.all[i].saved = probe.Saved{} // and its memory
		s.free = append(s.free, i)
	}
	switch n := len(s.free); {
	case n > 0:
		i, s.free = s.free[n-1], s.free[:n-1]
	case len(s.all) == maxStates:
		i = s.drop()
	default:
		if s.all == nil {
			s.all = make([]state, 0, maxStates) // a run in hand holds an address
		}
		i = len(s.all)
		s.all = append(s.all, state{})
	}
	s.all[i].events = events
	s.events += events
	return i
}

// drop gives up a state that was not used since the hand was there.
func (s *states) drop() (i int) {
	for s.all[s.hand].used || s.all[s.hand].events == 0 {
		s.all[s.hand].used = false
		s.hand = (s.hand + 1) % len(s.all)
	}
	i = s.hand
	if k := startOf(s.all[i].input); s.of[k] == i {
		delete(s.of, k)
	}
	s.events -= s.all[i].events
	s.all[i].events, s.all[i].input = 0, nil
	return i
}

// keep makes state i that of input.
func (s *states) keep(i int, input []byte) {
	if len(input) == 0 {
		return
	}
	s.all[i].input, s.all[i].used = input, true
	s.of[startOf(input)] = i
}

// forget makes sure that no state is found for input.
func (s *states) forget(input []byte) { delete(s.of, startOf(input)) }

// trust compares second runs after a run from a state with other second runs. If they
// differ more often, the harness saves or loads too little.
type trust struct {
	checked, equal [2]uint64 // of runs from the beginning, and from a state
}

func (t *trust) note(resumed, same bool) {
	k := 0
	if resumed {
		k = 1
	}
	t.checked[k]++
	if same {
		t.equal[k]++
	}
}

// enoughStates is how many runs from states it takes to decide.
const enoughStates = 20

// lost reports whether over a twentieth of the runs from states were not the same the
// second time, and twice as many as of other runs.
func (t *trust) lost() bool {
	whole, resumed := t.checked[0]-t.equal[0], t.checked[1]-t.equal[1]
	return t.checked[1] >= enoughStates && 20*resumed > t.checked[1] &&
		resumed*(t.checked[0]+1) > 2*(whole+1)*t.checked[1]
}

// goOn makes the candidate begin with input. If the state at the end of input is
// saved, its run begins there. If not, the run saves it on the way; it then begins at
// the state of base, a start of input, or at the beginning.
func (s *search) goOn(c *candidate, input, base []byte) {
	c.base, c.Resumed = input, 0
	if s.states == nil || len(input) == 0 {
		return
	}
	if saved := s.states.find(input); saved != nil {
		c.resume(saved)
		return
	}
	n := s.maker.Units(input)
	if n == 0 {
		return
	}
	i := s.states.room(n)
	s.states.keep(i, input)
	probe.Run{}.SaveAt(n, &s.states.all[i].saved)
	if saved := s.states.find(base); saved != nil && saved.Event() < n && bytes.HasPrefix(input, base) {
		c.resume(saved)
	}
}

func (c *candidate) resume(saved *probe.Saved) {
	c.Resumed = saved.Event()
	probe.Run{}.ResumeFrom(saved)
}

// saveStart saves the state at the end of the candidate's start during its second
// run.
func (s *search) saveStart(c *candidate) {
	if s.states == nil || c.start == 0 {
		return
	}
	c.room = s.states.room(c.start)
	probe.Run{}.SaveAt(c.start, &s.states.all[c.room].saved)
}

// keepStart keeps that state for the input that the candidate has become.
func (s *search) keepStart(c *candidate, kept []byte) {
	if s.states != nil && c.start > 0 {
		s.states.keep(c.room, s.maker.Prefix(kept, c.start))
	}
}

// compared counts a second run, and whether it was like the first one, which may
// have gone on from a state.
func (s *search) compared(same, loaded bool) {
	s.Counts.Checked++
	if same {
		s.Counts.Equal++
	}
	if s.states == nil {
		return
	}
	if s.states.trust.note(loaded, same); s.states.trust.lost() {
		s.giveUpStates()
	}
}

// giveUpStates plays everything from the beginning from now on: saving and
// loading is not faithful.
func (s *search) giveUpStates() {
	s.notes.Unstable("the harness's Save and Load")
	s.states = nil
}
