//go:build go1.26

package ijon

import "sync/atomic"

const numValues = 1 << 16 // as in AFL++'s IJON

// values counts the values of set and inc, by a hash.
var values valueMap

type valueMap struct {
	count   [numValues]uint32
	touched list // packed
}

func (v *valueMap) clear() {
	for k, n := uint32(0), v.touched.len(); k < n; k++ {
		atomic.StoreUint32(&v.count[uint16(v.touched.at(k))], 0)
	}
	v.touched.empty()
}

func (v *valueMap) save(to []uint64) []uint64 {
	for k, n := uint32(0), v.touched.len(); k < n; k++ {
		t := v.touched.at(k)
		to = append(to, t, uint64(atomic.LoadUint32(&v.count[uint16(t)])))
	}
	return to
}

func (v *valueMap) load(from []uint64) {
	for ; len(from) > 0; from = from[2:] {
		v.touched.add(from[0])
		atomic.StoreUint32(&v.count[uint16(from[0])], uint32(from[1]))
	}
}

func (v *valueMap) read(buf []Touch) []Touch {
	buf, added := v.touched.read(buf)
	for i := range added {
		t := &added[i]
		t.Value = uint64(atomic.LoadUint32(&v.count[uint16(t.Element)]))
	}
	return buf
}

func (v *valueMap) add(t Touch) {
	n := uint32(t.Value)
	if c := uint16(t.Element); isKnown(t.ID) && atomic.AddUint32(&v.count[c], n) == n {
		v.touched.add(pack(uint32(c), t.ID, t.Event))
	}
}

func valueOf(id ID, hash uint64) uint32 { return uint32(mix(hash^uint64(id)<<48)) & (numValues - 1) }

// touch marks a value as touched and reports whether it is new in the run.
func touch(id ID, hash uint64) bool {
	c := valueOf(id, hash)
	if atomic.LoadUint32(&values.count[c]) != 0 || !atomic.CompareAndSwapUint32(&values.count[c], 0, 1) {
		return false
	}
	values.touched.add(pack(c, id, Event()))
	return true
}

func situation(id ID, hash uint64) {
	if touch(id, hash) && Tracing() {
		traceSet(id, hash)
	}
}

func count(id ID, hash uint64) {
	c := valueOf(id, hash)
	if atomic.AddUint32(&values.count[c], 1) == 1 {
		values.touched.add(pack(c, id, Event()))
		if Tracing() {
			traceSet(id, hash)
		}
	}
}
