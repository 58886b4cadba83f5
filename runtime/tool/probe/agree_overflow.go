//go:build go1.27

package probe

import "sync"

// overflow has the first values of the keys of agree annotations for which insts has no room. That
// table has a fixed size, which suits feedback, but a check must not forget a key.
var overflow agreements

type agreements struct {
	mu    sync.Mutex
	first map[uint64]agreement // by keyOf
}

// An agreement is the first value of a key, and the event in which it came.
type agreement struct{ value, event uint64 }

// note returns the agreement of a key. If there is none, the value becomes that, and fresh is true.
func (a *agreements) note(key, value uint64) (first agreement, fresh bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if first, known := a.first[key]; known {
		return first, false
	}
	if a.first == nil {
		a.first = map[uint64]agreement{}
	}
	first = agreement{value, uint64(Event())}
	a.first[key] = first
	return first, true
}

// clear keeps the map's memory for the next run.
func (a *agreements) clear() {
	a.mu.Lock()
	defer a.mu.Unlock()
	clear(a.first)
}

func (a *agreements) save(to []uint64) []uint64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	for key, first := range a.first {
		to = append(to, key, first.value, first.event)
	}
	return to
}

// load relies on the map that was saved: a snapshot does not leave its process.
func (a *agreements) load(from []uint64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for ; len(from) > 0; from = from[3:] {
		a.first[from[0]] = agreement{from[1], from[2]}
	}
}
