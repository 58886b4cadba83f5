//go:build go1.26

package ijon

import "sync/atomic"

const (
	pairBits = 16
	numPairs = 1 << pairBits
)

// pairs are the hashed pairs of values that two set annotations held at the same
// event.
var pairs pairMap

type pairMap struct {
	there   [numPairs]bool
	touched list // packed
}

func (p *pairMap) clear() {
	for k, n := uint32(0), p.touched.len(); k < n; k++ {
		p.there[uint16(p.touched.at(k))] = false
	}
	p.touched.empty()
}

func (p *pairMap) save(to []uint64) []uint64 {
	for k, n := uint32(0), p.touched.len(); k < n; k++ {
		to = append(to, p.touched.at(k))
	}
	return to
}

func (p *pairMap) load(from []uint64) {
	for _, t := range from {
		p.touched.add(t)
		p.there[uint16(t)] = true
	}
}

func (p *pairMap) read(buf []Touch) []Touch {
	buf, _ = p.touched.read(buf)
	return buf
}

func (p *pairMap) add(t Touch) {
	if i := uint16(t.Element); isKnown(t.ID) && !p.there[i] {
		p.there[i] = true
		p.touched.add(pack(uint32(i), t.ID, t.Event))
	}
}

// note notes that annotation a, which changed, holds va while another one
// holds vb. The sum of two hashes is one, whichever changed.
func (p *pairMap) note(a ID, va, vb uint64) {
	if i := uint32((va + vb) >> (64 - pairBits)); !p.there[i] {
		p.there[i] = true
		p.touched.add(pack(i, a, Event()))
	}
}

// held is what each set annotation holds now, of which pairs are made.
var held heldValues

type heldValues struct {
	value   [maxIDs]uint64 // hash of the annotation and its value; 0 if there is none
	changed [maxIDs]uint32 // whether that was in this event
	touched list           // annotations
}

func (h *heldValues) clear() {
	for k, n := uint32(0), h.touched.len(); k < n; k++ {
		id := h.touched.at(k)
		atomic.StoreUint64(&h.value[id], 0)
		atomic.StoreUint32(&h.changed[id], 0)
	}
	h.touched.empty()
}

func (h *heldValues) save(to []uint64) []uint64 {
	for k, n := uint32(0), h.touched.len(); k < n; k++ {
		id := h.touched.at(k)
		to = append(to, id, atomic.LoadUint64(&h.value[id]), uint64(atomic.LoadUint32(&h.changed[id])))
	}
	return to
}

func (h *heldValues) load(from []uint64) {
	for ; len(from) > 0; from = from[3:] {
		id := from[0]
		h.touched.add(id)
		atomic.StoreUint64(&h.value[id], from[1])
		atomic.StoreUint32(&h.changed[id], uint32(from[2]))
	}
}

// hold is situation that remembers the value, for pairs.
func hold(id ID, hash uint64) {
	v := mix(fold(hash, uint64(id))) | 1
	if atomic.LoadUint64(&held.value[id]) == v {
		return
	}
	if atomic.SwapUint64(&held.value[id], v) == 0 {
		held.touched.add(uint64(id))
	}
	atomic.StoreUint32(&held.changed[id], 1)
	situation(id, hash)
}

// pairing reports whether anybody reads the pairs.
var pairing = true

// NotePairs sets whether runs record pairs. An engine guided by declared crosses does
// not need them.
func (Run) NotePairs(on bool) { pairing = on }

// pairUp notes the pairs that the values changed in this event form with all
// values that are held. Called by Step and at the end of a run, while other
// goroutines may hold new values.
func pairUp() {
	if !pairing {
		return
	}
	n := held.touched.len()
	for i := range n {
		a := held.touched.at(i)
		if atomic.LoadUint32(&held.changed[a]) == 0 {
			continue
		}
		atomic.StoreUint32(&held.changed[a], 0)
		va := atomic.LoadUint64(&held.value[a])
		for j := range n {
			if b := held.touched.at(j); b != a {
				pairs.note(ID(a), va, atomic.LoadUint64(&held.value[b]))
			}
		}
	}
}
