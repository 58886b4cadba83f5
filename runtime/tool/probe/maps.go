//go:build go1.27

package probe

import "sync/atomic"

// on reports whether an engine reads the maps. It is set before the first run.
var on bool

// maxIDs is how many injected and declared annotations the maps have room for.
const maxIDs = 1 << 13

// EdgesID stands for the edge counters of the program, all together, where
// engines speak of annotations; FirstItem is the ID of the first item with bins,
// those of the others follow.
const (
	EdgesID   ID = maxIDs
	FirstItem ID = maxIDs + 1
)

// A Map is one kind of feedback of a run, beside the edge counters.
type Map int

// The maps.
const (
	Values Map = iota // values of set and inc, and steps of state
	Pairs             // two set annotations that held two values at the same event
	Slots             // the best value of each annotation like max, for each key
	Bins              // bins of functional coverage
	NumMaps
)

// A Touch is one element of a map that the run has touched.
type Touch struct {
	ID      ID     // the annotation; of a pair the one that changed last, of a bin its item
	Event   uint32 // number of the event in which it was first touched, or the slot got its value
	Element uint64 // number of the value, pair or bin; of a slot the key of the by clause, or 0
	Value   uint64 // how often it was touched; of a slot the best value, see Annotation.Format
	Retired bool   // of a slot: the clause until was true, its value is enough
}

// A part is something that a run leaves in the memory of this package. To add one,
// write a type with these methods in a file of its own, and name it in maps, if
// engines read it, or in memory.
type part interface {
	clear()                    // forgets it, before the next run
	save(to []uint64) []uint64 // appends it to a saved state
	load(from []uint64)        // takes it from there, after clear
}

var maps = [NumMaps]interface {
	part
	read(buf []Touch) []Touch // appends what the run has touched
	add(t Touch)              // takes one from another process of the same run
}{
	Values: &values,
	Pairs:  &pairs,
	Slots:  &slots,
	Bins:   &covered,
}

// memory is what annotations remember from event to event.
var memory = [...]part{&latest, &insts, &overflow, &matcher}

// A list is an append-only list that many goroutines may append to. Reading and
// clearing a map that has a list of what was touched costs no more than that. An
// element is added once, so a list never overflows.
type list struct {
	n    atomic.Uint32
	item [numValues]atomic.Uint64
}

func (l *list) add(v uint64) { l.item[l.n.Add(1)-1].Store(v) }

func (l *list) empty() { l.n.Store(0) }

// all yields the elements. Another goroutine may be adding one, even a goroutine that outlives its run.
func (l *list) all(yield func(uint64) bool) {
	for i := range l.n.Load() {
		if !yield(l.item[i].Load()) {
			return
		}
	}
}

// pack makes one word of a touch of a map with 1<<16 elements: the element, the
// annotation and the event, from the lowest bit on.
func pack(element uint32, id ID, event uint32) uint64 {
	return uint64(element) | uint64(uint16(id))<<16 | uint64(event)<<32
}

// unpack returns the touch in a word from pack, as touched n times.
func unpack(word, n uint64) Touch {
	return Touch{ID: ID(uint16(word >> 16)), Event: uint32(word >> 32), Element: uint64(uint16(word)), Value: n}
}
