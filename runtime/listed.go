//go:build go1.26

package ijon

import (
	"sync"
	"sync/atomic"
)

// listed has the distinct values that annotations have had in this process. They are for reports, and guide
// nothing.
var listed struct {
	sets    []*hashSet // by ID; nil for an annotation whose values nobody lists
	waiting uint32     // 1 if fresh has an element

	sync.Mutex
	fresh []freshValue // since the last call of NewValues
}

// A freshValue is a value that an annotation has had for the first time.
type freshValue struct {
	id    ID
	hash  uint64
	tuple []operand
	text  string // of a buggify, which has no tuple
}

// A hashSet has the hashes of an annotation's values, in open addressing.
type hashSet struct {
	keys []uint64
	room int32 // for further values
}

// ListValues makes [Run.NewValues] report the first distinct values of some annotations, at most so many of
// each. Call it before the first run.
func (Run) ListValues(ids []ID, most int) {
	size := 1
	for size < 2*most {
		size *= 2
	}
	listed.sets = make([]*hashSet, len(Annotations()))
	for _, id := range ids {
		listed.sets[id] = &hashSet{keys: make([]uint64, size), room: int32(most)}
	}
	listed.fresh = nil
	trail.on = len(ids) > 0
}

// NewValues calls f for each value that an annotation has had for the first time since the last call. Call it
// between runs, because it calls the String methods of enumerations, which may touch feedback.
func (Run) NewValues(f func(id ID, text string)) {
	if atomic.LoadUint32(&listed.waiting) == 0 {
		return
	}
	listed.Lock()
	fresh := listed.fresh
	listed.fresh = nil
	atomic.StoreUint32(&listed.waiting, 0)
	listed.Unlock()
	for _, v := range fresh {
		if v.text == "" {
			v.text = tupleText(v.hash, v.tuple)
		}
		f(v.id, v.text)
	}
}

// Listed notes the value of an action, ctx or xor for reports, and returns its hash. Instrumented code calls it.
func Listed(id ID, hash uint64) uint64 {
	if trail.on {
		listValue(id, hash, "")
	}
	return hash
}

// listValue notes a value of an annotation. Without a text, the value is the tuple that was just hashed.
func listValue(id ID, hash uint64, text string) {
	if int(id) >= len(listed.sets) {
		return
	}
	set := listed.sets[id]
	inStringMethod := atomic.LoadUint32(&naming) == 1 // which the program itself has not called
	if set == nil || inStringMethod || atomic.LoadInt32(&set.room) <= 0 {
		return
	}
	if _, fresh := claim(set.keys, id, hash); fresh {
		atomic.AddInt32(&set.room, -1)
		addFresh(freshValue{id, hash, operandsOf(hash), text})
	}
}

func addFresh(v freshValue) {
	listed.Lock()
	defer listed.Unlock()
	listed.fresh = append(listed.fresh, v)
	atomic.StoreUint32(&listed.waiting, 1)
}
