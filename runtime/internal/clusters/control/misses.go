//go:build go1.27

package control

import "github.com/ijongo/ijongo/runtime/tool/probe"

// Misses counts how often machines have come to a stage whose clause if was false, since the latest passage that was no
// miss. Only such a passage changes what a miss means to a suspicion. So the repetitions of a miss need only one report,
// just before that passage. They are counted in shared memory, which outlasts a crash.
type Misses struct {
	n    int
	list [64]miss
}

type miss struct {
	place           probe.ID
	machine         int32
	missed, margin  uint8  // as in an probe.Passage; the margin is the least so far
	unreportedTimes uint32 // it has come
}

// Defer counts a miss and returns true, unless it has to be reported at once. That is so for the first of its kind, and
// for one that is narrower than those before.
func (m *Misses) Defer(machine int, p *probe.Passage) bool {
	for i := range m.list[:m.n] {
		known := &m.list[i]
		if known.place != p.Place || known.missed != p.Missed || int(known.machine) != machine {
			continue
		}
		if p.Margin < known.margin {
			known.margin = p.Margin
			return false
		}
		known.unreportedTimes++
		return true
	}
	if m.n < len(m.list) {
		m.list[m.n] = miss{place: p.Place, machine: int32(machine), missed: p.Missed, margin: p.Margin}
		m.n++
	}
	return false
}

// Take removes all misses, and yields those that are yet to be reported, with their machines.
func (m *Misses) Take(yield func(machine int, p probe.Passage) bool) {
	for m.n > 0 {
		m.n--
		last := m.list[m.n]
		p := probe.Passage{Place: last.place, Missed: last.missed, Margin: last.margin, Repeats: last.unreportedTimes - 1}
		if last.unreportedTimes > 0 && !yield(int(last.machine), p) {
			return
		}
	}
}
