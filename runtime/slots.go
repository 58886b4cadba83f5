//go:build go1.26

package ijon

import "sync/atomic"

const numSlots = 1 << 12

// slots holds the best value of each annotation like max, for each key, in open
// addressing.
var slots slotMap

type slotMap struct {
	key     [numSlots]uint64 // hash of (annotation, by), kept across runs; 0 is free
	id      [numSlots]uint32
	by      [numSlots]uint64
	value   [numSlots]uint64
	event   [numSlots]uint32 // in which it got its value
	retired [numSlots]uint32 // whether until was true
	unseen  [numSlots]bool   // the listeners have yet to hear of the value
	touched list             // slots with a value
}

func (s *slotMap) clear() {
	for k, n := uint32(0), s.touched.len(); k < n; k++ {
		i := s.touched.at(k)
		atomic.StoreUint64(&s.value[i], 0)
		atomic.StoreUint32(&s.retired[i], 0)
		s.unseen[i] = false
	}
	s.touched.empty()
}

func (s *slotMap) save(to []uint64) []uint64 {
	for k, n := uint32(0), s.touched.len(); k < n; k++ {
		i := s.touched.at(k)
		to = append(to, i, atomic.LoadUint64(&s.value[i]), uint64(atomic.LoadUint32(&s.event[i])), uint64(atomic.LoadUint32(&s.retired[i])))
	}
	return to
}

func (s *slotMap) load(from []uint64) {
	for ; len(from) > 0; from = from[4:] {
		i := from[0]
		s.touched.add(i)
		atomic.StoreUint64(&s.value[i], from[1])
		atomic.StoreUint32(&s.event[i], uint32(from[2]))
		atomic.StoreUint32(&s.retired[i], uint32(from[3]))
	}
}

func (s *slotMap) read(buf []Touch) []Touch {
	for k, n := uint32(0), s.touched.len(); k < n; k++ {
		i := s.touched.at(k)
		buf = append(buf, Touch{
			ID:      ID(atomic.LoadUint32(&s.id[i])),
			Element: atomic.LoadUint64(&s.by[i]),
			Value:   atomic.LoadUint64(&s.value[i]),
			Event:   atomic.LoadUint32(&s.event[i]),
			Retired: atomic.LoadUint32(&s.retired[i]) == 1,
		})
	}
	return buf
}

func (s *slotMap) add(t Touch) {
	if !isKnown(t.ID) {
		return
	}
	i := s.find(t.ID, t.Element)
	if i < 0 {
		return
	}
	if old := s.value[i]; t.Value > old {
		s.value[i], s.event[i] = t.Value, t.Event
		if old == 0 {
			s.touched.add(uint64(i))
		}
	}
	if t.Retired {
		s.retired[i] = 1
	}
}

// dropped counts what found no place in a full table, in the life of the process.
var dropped uint32

// find finds or makes the slot of (id, by); -1 when the table is full.
func (s *slotMap) find(id ID, by uint64) int {
	i, fresh := claim(s.key[:], id, by)
	if fresh {
		atomic.StoreUint64(&s.by[i], by)
		atomic.StoreUint32(&s.id[i], uint32(id))
	}
	return i
}

// keyOf is what (id, by) is found by in a table.
func keyOf(id ID, by uint64) uint64 { return some(mix(uint64(id)+1) ^ mix(by+Hash)) }

// claim finds the place of (id, by) among keys, of which there is a power of two, or
// makes it; -1 when all are taken.
func claim(keys []uint64, id ID, by uint64) (i int, fresh bool) {
	key := keyOf(id, by)
	for n, i := 0, int(key); n < len(keys); n, i = n+1, i+1 {
		i &= len(keys) - 1
		k := atomic.LoadUint64(&keys[i])
		if k == 0 {
			if atomic.CompareAndSwapUint64(&keys[i], 0, key) {
				return i, true
			}
			k = atomic.LoadUint64(&keys[i])
		}
		if k == key {
			return i, false
		}
	}
	atomic.AddUint32(&dropped, 1)
	return -1, false
}

// raise stores ord in the slot of (id, by) if it is better. The order is
// shifted by one so that 0 means never reached; the two best values are one.
func raise(id ID, by, ord uint64) {
	if ord != ^uint64(0) {
		ord++
	}
	i := slots.find(id, by)
	if i < 0 {
		return
	}
	for {
		old := atomic.LoadUint64(&slots.value[i])
		if ord <= old {
			return
		}
		if !atomic.CompareAndSwapUint64(&slots.value[i], old, ord) {
			continue
		}
		atomic.StoreUint32(&slots.event[i], Event())
		if old == 0 {
			slots.touched.add(uint64(i))
		}
		if Tracing() || wants(VisitNearMiss) || wants(VisitRecord) && by != nearKey {
			reportRecord(i, id, by, ord)
		}
		return
	}
}

// reportRecord tells the timeline and the listeners of a better value. Of a property, they
// hear only near misses, so that its name stands for the property being true.
func reportRecord(slot int, id ID, by, ord uint64) {
	a := describe(id)
	if a.Verb.hasNearMisses() && by == nearKey {
		reportNear(id, &a, ord)
		return
	}
	if Tracing() {
		traceSlot(id, by, ord)
	}
	if a.Verb.hasNearMisses() || !wants(VisitRecord) {
		return
	}
	// A fault at the visit may end the process, so the condition of until is evaluated first.
	if slots.unseen[slot] = true; !a.Until {
		visitRecord(id, by)
	}
}

// visitRecord tells the listeners of the value of (id, by), unless they have heard of that.
func visitRecord(id ID, by uint64) {
	i := slots.find(id, by)
	if i < 0 || !slots.unseen[i] {
		return
	}
	slots.unseen[i] = false
	visit(VisitRecord, id, by, atomic.LoadUint64(&slots.value[i]))
}

// retire marks the slot of (id, by), if it has a value.
func retire(id ID, by uint64) {
	if i := slots.find(id, by); i >= 0 && atomic.LoadUint64(&slots.value[i]) != 0 {
		atomic.StoreUint32(&slots.retired[i], 1)
	}
}
