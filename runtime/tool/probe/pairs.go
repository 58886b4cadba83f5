//go:build go1.27

package probe

import (
	"slices"
	"sync/atomic"
)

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
	for t := range p.touched.all {
		p.there[uint16(t)] = false
	}
	p.touched.empty()
}

func (p *pairMap) save(to []uint64) []uint64 { return slices.AppendSeq(to, p.touched.all) }

func (p *pairMap) load(from []uint64) {
	for _, t := range from {
		p.touched.add(t)
		p.there[uint16(t)] = true
	}
}

func (p *pairMap) read(buf []Touch) []Touch {
	for t := range p.touched.all {
		buf = append(buf, unpack(t, 1))
	}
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

// latest is what each set annotation holds now, of which pairs are made.
var latest latestValues

type latestValues struct {
	value   [maxIDs]atomic.Uint64 // hash of the annotation and its value; 0 if there is none
	changed [maxIDs]atomic.Bool   // whether that was in this event
	touched list                  // annotations
}

func (h *latestValues) clear() {
	for id := range h.touched.all {
		h.value[id].Store(0)
		h.changed[id].Store(false)
	}
	h.touched.empty()
}

func (h *latestValues) save(to []uint64) []uint64 {
	for id := range h.touched.all {
		to = append(to, id, h.value[id].Load(), bitOf(h.changed[id].Load()))
	}
	return to
}

func (h *latestValues) load(from []uint64) {
	for ; len(from) > 0; from = from[3:] {
		id := from[0]
		h.touched.add(id)
		h.value[id].Store(from[1])
		h.changed[id].Store(from[2] != 0)
	}
}

// hold is situation that remembers the value, for pairs.
func hold(id ID, hash uint64) {
	v := mix(fold(hash, uint64(id))) | 1
	if latest.value[id].Load() == v {
		return
	}
	if latest.value[id].Swap(v) == 0 {
		latest.touched.add(uint64(id))
	}
	latest.changed[id].Store(true)
	situation(id, hash)
}

// pairing reports whether anybody reads the pairs.
var pairing = true

// NotePairs sets whether runs record pairs. An engine guided by declared crosses does
// not need them.
func (Run) NotePairs(on bool) { pairing = on }

// pairUp notes the pairs that the values changed in this event form with all
// values that are latest. Called by Step and at the end of a run, while other
// goroutines may hold new values.
func pairUp() {
	if !pairing {
		return
	}
	for a := range latest.touched.all {
		if !latest.changed[a].Load() {
			continue
		}
		latest.changed[a].Store(false)
		va := latest.value[a].Load()
		for b := range latest.touched.all {
			if b != a {
				pairs.note(ID(a), va, latest.value[b].Load())
			}
		}
	}
}
