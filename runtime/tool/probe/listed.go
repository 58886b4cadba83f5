//go:build go1.27

package probe

import (
	"cmp"
	"math/bits"
	"sync"
	"sync/atomic"
)

// listed has the distinct values that annotations have had in this process. They are for reports, and guide
// nothing.
var listed struct {
	sets    []*hashSet  // by ID; nil for an annotation whose values nobody lists
	waiting atomic.Bool // fresh has an element

	sync.Mutex
	fresh []freshValue // since the last call of NewValues
}

var lister = Listener{Kinds: VisitValue | VisitModifier, Tuples: true, Visit: func(v Visit) { listValue(v.ID, v.Value, "") }}

// A freshValue is a value that an annotation has had for the first time.
type freshValue struct {
	id    ID
	hash  uint64
	tuple []operand
	text  string // of a buggify, which has no tuple
}

// A hashSet has the hashes of an annotation's values, in open addressing.
type hashSet struct {
	keys []atomic.Uint64
	room atomic.Int32 // for further values
}

// ListValues makes [Run.NewValues] report the first distinct values of some annotations, at most so many of
// each. Call it before the first run.
func (Run) ListValues(ids []ID, most int) {
	size := 2 << bits.Len(uint(most)) // a power of two, at least twice as many
	listed.sets = make([]*hashSet, len(Annotations()))
	for _, id := range ids {
		listed.sets[id] = &hashSet{keys: make([]atomic.Uint64, size)}
		listed.sets[id].room.Store(int32(most))
	}
	listed.fresh = nil
	if len(ids) > 0 {
		Run{}.Listen(&lister)
	} else {
		Run{}.Unlisten(&lister)
	}
}

// NewValues calls f for each value that an annotation has had for the first time since the last call. Call it
// between runs, because it calls the String methods of enumerations, which may touch feedback.
func (Run) NewValues(f func(id ID, text string)) {
	if !listed.waiting.Load() {
		return
	}
	listed.Lock()
	fresh := listed.fresh
	listed.fresh = nil
	listed.waiting.Store(false)
	listed.Unlock()
	for _, v := range fresh {
		f(v.id, cmp.Or(v.text, tupleText(v.hash, v.tuple)))
	}
}

// Listed notes the value of an action, ctx or xor for reports, and returns its hash. Instrumented code calls it.
func Listed(id ID, hash uint64) uint64 {
	visit(VisitModifier, id, 0, hash)
	return hash
}

// listValue notes a value of an annotation, if it is new. Without a text, the value is the tuple that was just hashed.
func listValue(id ID, hash uint64, text string) {
	if int(id) >= len(listed.sets) {
		return
	}
	set := listed.sets[id]
	if set == nil || set.room.Load() <= 0 {
		return
	}
	if _, fresh := claim(set.keys, id, hash); fresh {
		set.room.Add(-1)
		addFresh(freshValue{id, hash, operandsOf(hash), text})
	}
}

func addFresh(v freshValue) {
	listed.Lock()
	defer listed.Unlock()
	listed.fresh = append(listed.fresh, v)
	listed.waiting.Store(true)
}
