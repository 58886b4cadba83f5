//go:build go1.27

// Package delta shrinks a failing input of bytes by delta debugging (Zeller, Hildebrandt, "Simplifying and isolating
// failure-inducing input", TSE 2002).
package delta

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Minimize shrinks a failing input with at most budget calls of fails, and returns the
// smallest one found: first fewer events, then simpler ones. An input without a layout
// is shrunk byte by byte. The result is deterministic. fails must not retain or modify
// its argument.
//
// The algorithm is Zeller and Hildebrandt's delta debugging on whole events. It
// removes windows of halving size, from the end first, because events after the
// failure are not needed. Simplifying one event often makes another redundant, and
// some events can only be removed together, so removal, simplification and pair
// removal alternate until none helps. If the layout has an idle kind, events are made
// idle instead of removed.
func Minimize(input []byte, l probe.Layout, budget int, fails func([]byte) bool) []byte {
	m := &minimizer{best: slices.Clone(input), header: l.Header, record: l.Record, budget: budget, fails: fails}
	if l.Record <= 0 {
		m.header, m.record = 0, 1
	}
	m.cutTail()
	for kind, k := range l.Kinds {
		if k.Idle {
			for m.quieten(byte(kind)) {
			}
			return m.best
		}
	}
	for again := true; again; {
		for m.removeWindows() {
		}
		again = m.simplify()
		again = m.removePairs() || again
	}
	return m.best
}

type minimizer struct {
	best   []byte
	trial  []byte
	header int
	record int
	budget int
	fails  func([]byte) bool
}

// try keeps m.trial if it fails too.
func (m *minimizer) try() bool {
	if m.budget <= 0 {
		return false
	}
	m.budget--
	if !m.fails(m.trial) {
		return false
	}
	m.best, m.trial = m.trial, m.best
	return true
}

func (m *minimizer) events() int { return max(len(m.best)-m.header, 0) / m.record }

// cutTail drops bytes after the last whole event, and then halves the tail as long
// as the rest fails.
func (m *minimizer) cutTail() {
	if n := m.header + m.events()*m.record; n < len(m.best) {
		m.trial = append(m.trial[:0], m.best[:n]...)
		m.try()
	}
	for cut := m.events() / 2; cut > 0; {
		if !m.without(m.events()-cut, cut) {
			cut /= 2
		} else if cut > m.events() {
			cut = m.events()
		}
	}
}

// without tries the best input without n events from at on.
func (m *minimizer) without(at, n int) bool {
	from := m.header + at*m.record
	m.trial = append(m.trial[:0], m.best[:from]...)
	m.trial = append(m.trial, m.best[from+n*m.record:]...)
	return m.try()
}

// removeWindows removes windows of falling size down to single events, and
// reports whether any could go.
func (m *minimizer) removeWindows() (removed bool) {
	for size := (m.events() + 1) / 2; size > 0 && m.budget > 0; size = m.smaller(size) {
		for at := m.events() - size; at > -size && m.budget > 0; at -= size {
			if m.without(max(at, 0), size+min(at, 0)) {
				removed = true
			}
		}
	}
	return removed && m.budget > 0
}

// wholeRecord is the size up to which windows of every size are tried in inputs
// without a layout. They may consist of records all the same, and if these have
// three bytes, no window of a power of two can go.
const wholeRecord = 8

// smaller is the size of windows after this one: half of it.
func (m *minimizer) smaller(size int) int {
	switch {
	case m.record > 1 || size/2 > wholeRecord:
		return size / 2
	case size > wholeRecord:
		return wholeRecord
	}
	return size - 1
}

// farApart is how many events may lie between the two of a pair.
const farApart = 64

// removePairs removes two events at once, the nearest pairs first, and reports
// whether any could go.
func (m *minimizer) removePairs() (removed bool) {
	for gap := 1; gap <= farApart && m.budget > 0; gap++ {
		for at := m.events() - 1 - gap; at >= 0 && m.budget > 0; at-- {
			if at+gap < m.events() && m.withoutPair(at, gap) {
				removed = true
			}
		}
	}
	return removed
}

// withoutPair tries the best input without the events at and at+gap.
func (m *minimizer) withoutPair(at, gap int) bool {
	first := m.header + at*m.record
	second := first + gap*m.record
	m.trial = append(m.trial[:0], m.best[:first]...)
	m.trial = append(m.trial, m.best[first+m.record:second]...)
	m.trial = append(m.trial, m.best[second+m.record:]...)
	return m.try()
}

// quieten puts idle events in the place of others, in windows of falling size, and reports
// whether that helped. An event that is removed moves all that follow in time, and much
// else happens then.
func (m *minimizer) quieten(idle byte) (changed bool) {
	for size := (m.events() + 1) / 2; size > 0 && m.budget > 0; size /= 2 {
		for at := m.events() - size; at > -size; at -= size {
			if m.idle(at, size, idle) {
				changed = true
			}
		}
	}
	return changed
}

// idle tries the best input with idle events from at on. There may be nothing to try.
func (m *minimizer) idle(at, size int, idle byte) bool {
	m.trial = append(m.trial[:0], m.best...)
	busy := false
	for ; size > 0; at, size = at+1, size-1 {
		if i := m.header + at*m.record; at >= 0 && m.trial[i] != idle {
			m.trial[i], busy = idle, true
		}
	}
	return busy && m.try()
}

// small are the values that a byte gets if it can: the smallest ones, because a harness that
// picks from a list often does so modulo its length, and then a few classes of values.
var small = [...]byte{0, 1, 2, 3, 4, 5, 6, 7, 15, 31, 63, 127}

// simplify makes the bytes of the header and of the events small. The kind of an event
// stays. It reports whether anything changed.
func (m *minimizer) simplify() (changed bool) {
	changed = m.blank()
	for i := range m.best {
		if m.isKind(i) {
			continue
		}
		for _, v := range small {
			if v >= m.best[i] {
				break
			}
			if m.with(i, v) {
				changed = true
				break
			}
		}
	}
	return changed
}

// isKind reports whether byte i is the kind of an event of several bytes.
func (m *minimizer) isKind(i int) bool {
	return m.record > 1 && i >= m.header && (i-m.header)%m.record == 0
}

// with tries the best input with one byte changed.
func (m *minimizer) with(i int, v byte) bool {
	m.trial = append(m.trial[:0], m.best...)
	m.trial[i] = v
	return m.try()
}

// blank tries events with nothing but their kind: one call instead of one for each
// byte. It reports whether that helped.
func (m *minimizer) blank() (changed bool) {
	for n := m.events() - 1; n >= 0 && m.record > 1; n-- {
		m.trial = append(m.trial[:0], m.best...)
		at := m.header + n*m.record
		event := m.trial[at+1 : at+m.record]
		zero := slices.Max(event) == 0
		clear(event)
		if !zero && m.try() {
			changed = true
		}
	}
	return changed
}
