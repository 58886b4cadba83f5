//go:build go1.27

package deep

import (
	"encoding/binary"
	"fmt"
	"reflect"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// Hash returns a hash of the whole content of v, which is the same in every process.
//
// It ignores what an encoding would lose: addresses, the order of a map, whether an empty slice or map is nil,
// the width of an integer, the zone of a time, mutexes and the caches of protobuf. A pointer has the hash of its target,
// and a slice of bytes has the hash of the string. The name of a struct's type counts, so Yes{} differs from No{}.
// Of a channel or a function it only counts whether it is nil.
//
// Hash allocates only for maps, large recursive values, and messages of protobuf that are opaque or have extensions.
// It follows every path through a cycle, so it is slow on a graph with many cycles.
func Hash(v any) uint64 {
	var h hasher
	return h.hashInterface(anyKind, unsafe.Pointer(&v))
}

// TypedHash is like [Hash], but what an interface holds also differs by its type: Committed(1) from Aborted(1) and from
// 1, and 1 from true. Only the unnamed integers stay alike, as do string and []byte, and a pointer and its target.
func TypedHash(v any) uint64 {
	h := hasher{typed: true}
	return h.hashInterface(anyKind, unsafe.Pointer(&v))
}

// typeHash returns what [TypedHash] takes of a type, or 0.
func typeHash(t reflect.Type) uint64 {
	for t.Kind() == reflect.Pointer && t.Name() == "" {
		t = t.Elem()
	}
	switch kind := t.Kind(); {
	case t.PkgPath() != "":
		return hashString(t.PkgPath() + "." + t.Name())
	case kind == reflect.Bool || kind == reflect.Float32 || kind == reflect.Float64:
		return uint64(kind)
	case (kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map) && t.Elem().Kind() != reflect.Interface:
		return typeHash(t.Elem())
	}
	return 0
}

// Arbitrary numbers that keep different kinds of content apart.
const (
	nilHash   = 0x6a09e667f3bcc908
	cycleSeed = 0xbb67ae8584caa73b
	listSeed  = 0x3c6ef372fe94f82b
)

// rememberAfter is the number of objects after which a hasher remembers their hashes.
// Otherwise blocks that each point to several earlier blocks would take exponential time.
const rememberAfter = 256

// A hasher is the state of one call of Hash. It tracks only the objects that may lie on a cycle.
type hasher struct {
	path    visits[int]       // the depth of each object that is being hashed
	known   map[object]uint64 // the hashes of finished objects; nil until rememberAfter objects were entered
	objects int               // how many were entered
	cycles  int               // how many were found
	typed   bool              // see TypedHash
}

func mix(sum, x uint64) uint64 {
	return hashing.Mix((sum+1)*0x9e3779b97f4a7c15 + x)
}

func (h *hasher) hashValue(p *plan, at unsafe.Pointer) uint64 {
	if p.isEncoded(at) {
		if data, err := p.encode(at); err == nil { // or else only its memory can tell it from others
			return mix(p.nameHash, hashBytes(data))
		}
	}
	isStruct := p.nameHash != 0
	if !isStruct && len(p.fields) == 1 {
		return h.hashField(&p.fields[0], at)
	}
	sum := p.nameHash
	for i := range p.fields {
		if f := &p.fields[i]; !f.unhashed {
			sum = mix(sum, h.hashField(f, unsafe.Add(at, f.offset)))
		}
	}
	return sum
}

func (h *hasher) hashField(f *field, at unsafe.Pointer) uint64 {
	switch f.kind {
	case unsignedKind:
		return mix(0, unsignedAt(at, f.size))
	case signedKind:
		unused := 64 - 8*f.size // the shifts extend the sign
		n := int64(unsignedAt(at, f.size)) << unused >> unused
		if h.typed && n < 0 { // or else -1 would be the largest uint64
			return mix(1, uint64(n))
		}
		return mix(0, uint64(n))
	case stringKind:
		return hashString(*(*string)(at))
	case timeKind:
		t := (*time.Time)(at)
		return mix(uint64(t.Unix()), uint64(t.Nanosecond()))
	case arrayKind:
		return h.hashElements(f.elem, at, f.typ.Len())
	case sliceKind:
		s := (*sliceHeader)(at)
		if s.len == 0 || f.elem.flat {
			return h.hashElements(f.elem, s.data, s.len)
		}
		return h.hashObject(f, object{s.data, f.elem, s.len})
	case mapKind:
		return h.hashObject(f, object{at: pointerAt(at)})
	case anyKind, interfaceKind:
		return h.hashInterface(f.kind, at)
	}
	// A field of any other kind is a single pointer.
	target := pointerAt(at)
	switch {
	case target == nil:
		return nilHash
	case f.kind == pointerKind && f.elem.flat:
		return h.hashValue(f.elem, target)
	case f.kind == pointerKind:
		return h.hashObject(f, object{target, f.elem, 1})
	case f.kind == stringerKind:
		return hashString(f.value(target).Interface().(fmt.Stringer).String())
	}
	return 0 // an opaque pointer, such as a channel, that is not nil
}

func (h *hasher) hashInterface(k kind, at unsafe.Pointer) uint64 {
	p := dynamicPlan(k, at)
	if p == nil {
		return nilHash
	}
	sum := h.hashValue(p, p.inInterface(at))
	if h.typed {
		sum += p.typeHash
	}
	return sum
}

// hashObject returns the hash of o, to which f refers. If o is already being hashed, f closes a cycle, and the length
// of that cycle is hashed in place of o.
func (h *hasher) hashObject(f *field, o object) uint64 {
	mayBeOnCycle := f.kind == mapKind || f.elem.cyclic
	if !mayBeOnCycle {
		return h.hashContent(f, o)
	}
	if depth, ok := h.path.get(o); ok {
		h.cycles++
		return mix(cycleSeed, uint64(h.path.len()-depth))
	}
	// Only the hashes of pointers are remembered. A slice of one element can be the same object, with another hash.
	isPointer := f.kind == pointerKind
	if sum, ok := h.known[o]; ok && isPointer {
		return sum
	}
	h.objects++
	if h.objects == rememberAfter {
		h.known = map[object]uint64{}
	}
	cyclesBefore := h.cycles
	h.path.add(o, h.path.len())
	sum := h.hashContent(f, o)
	h.path.removeLast(o)
	// The hash of an object with a cycle may depend on where the walk has entered the cycle, so it cannot be reused.
	dependsOnPath := h.cycles > cyclesBefore
	if h.known != nil && isPointer && !dependsOnPath {
		h.known[o] = sum
	}
	return sum
}

func (h *hasher) hashContent(f *field, o object) uint64 {
	switch f.kind {
	case pointerKind:
		return h.hashValue(o.elem, o.at)
	case sliceKind:
		return h.hashElements(o.elem, o.at, o.n)
	}
	var sum uint64 // of a map's entries; addition ignores their order
	for key, elem := range f.entries(o.at) {
		sum += mix(h.hashValue(f.key, key), h.hashValue(f.elem, elem))
	}
	return mix(listSeed, sum)
}

func (h *hasher) hashElements(p *plan, at unsafe.Pointer, n int) uint64 {
	if p.size == 1 && p.typ.Kind() == reflect.Uint8 {
		return hashBytes(bytesAt(at, uintptr(n)))
	}
	sum := mix(listSeed, uint64(n))
	for i := range n {
		sum = mix(sum, h.hashValue(p, p.index(at, i)))
	}
	return sum
}

func hashString(s string) uint64 {
	return hashBytes(unsafe.Slice(unsafe.StringData(s), len(s)))
}

func hashBytes(b []byte) uint64 {
	sum := mix(listSeed, uint64(len(b)))
	for ; len(b) >= 8; b = b[8:] {
		sum = mix(sum, binary.LittleEndian.Uint64(b))
	}
	var rest [8]byte
	copy(rest[:], b)
	return mix(sum, binary.LittleEndian.Uint64(rest[:]))
}

func unsignedAt(at unsafe.Pointer, size uintptr) uint64 {
	switch size {
	case 1:
		return uint64(*(*uint8)(at))
	case 2:
		return uint64(*(*uint16)(at))
	case 4:
		return uint64(*(*uint32)(at))
	}
	return *(*uint64)(at)
}
