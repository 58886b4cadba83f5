//go:build go1.27

package probe

import "sync/atomic"

const numValues = 1 << 16 // as in AFL++'s IJON

// values counts the values of set and inc, by a hash.
var values valueMap

type valueMap struct {
	count   [numValues]atomic.Uint32
	touched list // packed
}

func (v *valueMap) clear() {
	for t := range v.touched.all {
		v.count[uint16(t)].Store(0)
	}
	v.touched.empty()
}

func (v *valueMap) save(to []uint64) []uint64 {
	for t := range v.touched.all {
		to = append(to, t, uint64(v.count[uint16(t)].Load()))
	}
	return to
}

func (v *valueMap) load(from []uint64) {
	for ; len(from) > 0; from = from[2:] {
		v.touched.add(from[0])
		v.count[uint16(from[0])].Store(uint32(from[1]))
	}
}

func (v *valueMap) read(buf []Touch) []Touch {
	for t := range v.touched.all {
		buf = append(buf, unpack(t, uint64(v.count[uint16(t)].Load())))
	}
	return buf
}

func (v *valueMap) add(t Touch) {
	n := uint32(t.Value)
	if c := uint16(t.Element); isKnown(t.ID) && v.count[c].Add(n) == n {
		v.touched.add(pack(uint32(c), t.ID, t.Event))
	}
}

func valueOf(id ID, hash uint64) uint32 { return uint32(mix(hash^uint64(id)<<48)) & (numValues - 1) }

// touch marks a value as touched and reports whether it is new in the run.
func touch(id ID, hash uint64) bool {
	c := valueOf(id, hash)
	if values.count[c].Load() != 0 || !values.count[c].CompareAndSwap(0, 1) {
		return false
	}
	values.touched.add(pack(c, id, Event()))
	return true
}

func situation(id ID, hash uint64) {
	if touch(id, hash) && Tracing() {
		traceTuple(id, 0, hash)
	}
}

func count(id ID, hash uint64) {
	c := valueOf(id, hash)
	if values.count[c].Add(1) == 1 {
		values.touched.add(pack(c, id, Event()))
		if Tracing() {
			traceTuple(id, 0, hash)
		}
	}
}
