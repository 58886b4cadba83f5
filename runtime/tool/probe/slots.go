//go:build go1.27

package probe

import "sync/atomic"

const numSlots = 1 << 12

// slots holds the best value of each annotation like max, for each key, in open
// addressing.
var slots slotMap

type slotMap struct {
	key     [numSlots]atomic.Uint64 // hash of (annotation, by), kept across runs; 0 is free
	id      [numSlots]atomic.Uint32
	by      [numSlots]atomic.Uint64
	value   [numSlots]atomic.Uint64
	event   [numSlots]atomic.Uint32 // in which it got its value
	retired [numSlots]atomic.Bool   // whether until was true
	unseen  [numSlots]bool          // the listeners have yet to hear of the value
	touched list                    // slots with a value
}

func (s *slotMap) clear() {
	for i := range s.touched.all {
		s.value[i].Store(0)
		s.retired[i].Store(false)
		s.unseen[i] = false
	}
	s.touched.empty()
}

func (s *slotMap) save(to []uint64) []uint64 {
	for i := range s.touched.all {
		to = append(to, i, s.value[i].Load(), uint64(s.event[i].Load()), bitOf(s.retired[i].Load()))
	}
	return to
}

func (s *slotMap) load(from []uint64) {
	for ; len(from) > 0; from = from[4:] {
		i := from[0]
		s.touched.add(i)
		s.value[i].Store(from[1])
		s.event[i].Store(uint32(from[2]))
		s.retired[i].Store(from[3] != 0)
	}
}

func (s *slotMap) read(buf []Touch) []Touch {
	for i := range s.touched.all {
		buf = append(buf, Touch{
			ID:      ID(s.id[i].Load()),
			Element: s.by[i].Load(),
			Value:   s.value[i].Load(),
			Event:   s.event[i].Load(),
			Retired: s.retired[i].Load(),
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
	if old := s.value[i].Load(); t.Value > old {
		s.value[i].Store(t.Value)
		s.event[i].Store(t.Event)
		if old == 0 {
			s.touched.add(uint64(i))
		}
	}
	if t.Retired {
		s.retired[i].Store(true)
	}
}

// find finds or makes the slot of (id, by); -1 when the table is full.
func (s *slotMap) find(id ID, by uint64) int {
	i, fresh := claim(s.key[:], id, by)
	if fresh {
		s.by[i].Store(by)
		s.id[i].Store(uint32(id))
	}
	return i
}

// keyOf is what (id, by) is found by in a table.
func keyOf(id ID, by uint64) uint64 { return some(mix(uint64(id)+1) ^ mix(by+Hash)) }

// claim finds the place of (id, by) among keys, of which there is a power of two, or
// makes it; -1 when all are taken.
func claim(keys []atomic.Uint64, id ID, by uint64) (i int, fresh bool) {
	key := keyOf(id, by)
	for n, i := 0, int(key); n < len(keys); n, i = n+1, i+1 {
		i &= len(keys) - 1
		k := keys[i].Load()
		if k == 0 {
			if keys[i].CompareAndSwap(0, key) {
				return i, true
			}
			k = keys[i].Load()
		}
		if k == key {
			return i, false
		}
	}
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
		old := slots.value[i].Load()
		if ord <= old {
			return
		}
		if !slots.value[i].CompareAndSwap(old, ord) {
			continue
		}
		slots.event[i].Store(Event())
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
	visit(VisitRecord, id, by, slots.value[i].Load())
}

// retire marks the slot of (id, by), if it has a value.
func retire(id ID, by uint64) {
	if i := slots.find(id, by); i >= 0 && slots.value[i].Load() != 0 {
		slots.retired[i].Store(true)
	}
}
