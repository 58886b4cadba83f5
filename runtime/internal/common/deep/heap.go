//go:build go1.27

package deep

import (
	"reflect"
	"unsafe"
)

// A heap allocates small objects by cutting them from larger chunks. That saves many allocations, because a protobuf
// message has a pointer for each of its numbers. No memory is used twice: the garbage collector frees a chunk when all
// of its objects are dead.
type heap struct {
	words  chunk   // for objects without pointers
	typed  []chunk // by plan.number
	chunks int     // how many have been made
	large  uint64  // the bytes of all objects that were too large for a chunk
}

// A chunk is an array from whose end objects are cut.
type chunk struct {
	array unsafe.Pointer
	free  uintptr // the number of unused bytes at its start
}

const (
	chunkSize = 4096 - 8 // Go's allocator may add a word
	smallSize = 512      // of the largest object in a chunk

	// A dead object in a live chunk keeps the chunks that it points to alive, and so on. To end such chains, a heap
	// abandons its partly used chunks each time it has made this many chunks.
	chunksInGeneration = 256

	// A dead object also keeps its large arrays alive. So a heap does the same after this many bytes of those.
	largeInGeneration = 256 << 10
)

func (c *chunk) cut(size uintptr) unsafe.Pointer {
	c.free -= size
	return unsafe.Add(c.array, c.free)
}

func (h *heap) addLarge(size uintptr) {
	before := h.large
	h.large += uint64(size)
	if h.large/largeInGeneration != before/largeInGeneration {
		clear(h.typed)
	}
}

// empty is the address of every object of size zero.
var empty [0]uint64

// newFlat returns memory for an object without pointers.
func (h *heap) newFlat(size uintptr) unsafe.Pointer {
	words := (size + 7) / 8
	switch {
	case size == 0:
		return unsafe.Pointer(&empty)
	case size > smallSize:
		h.addLarge(size)
		return unsafe.Pointer(&make([]uint64, words)[0])
	case size > h.words.free:
		h.addWords()
	}
	return h.words.cut(8 * words)
}

// newWord is newFlat(8), but short enough to be inlined.
func (h *heap) newWord() *uint64 {
	if h.words.free == 0 {
		h.addWords()
	}
	return (*uint64)(h.words.cut(8))
}

func (h *heap) addWords() {
	h.words = chunk{unsafe.Pointer(new([chunkSize / 8]uint64)), chunkSize}
}

// newArray returns n zero values of p.
func (h *heap) newArray(p *plan, n int) unsafe.Pointer {
	size := uintptr(n) * p.size
	switch {
	case p.flat || n == 0:
		return h.newFlat(size)
	case size > smallSize:
		h.addLarge(size)
		return reflect.MakeSlice(p.slice, n, n).UnsafePointer()
	case p.number >= len(h.typed) || size > h.typed[p.number].free:
		h.addChunk(p)
	}
	return h.typed[p.number].cut(size)
}

func (h *heap) addChunk(p *plan) {
	for p.number >= len(h.typed) {
		h.typed = append(h.typed, chunk{})
	}
	h.chunks++
	if h.chunks%chunksInGeneration == 0 {
		clear(h.typed)
	}
	n := int(chunkSize / p.size)
	h.typed[p.number] = chunk{reflect.MakeSlice(p.slice, n, n).UnsafePointer(), uintptr(n) * p.size}
}
