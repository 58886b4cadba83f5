//go:build go1.27

package draw

import (
	"sync"
	"unsafe"
)

// pointers has the pointers that the run has used as keys of maps. Their addresses differ between processes,
// but the order of their first use does not. Holding them keeps an address from being used again.
var pointers = numbering{numbers: map[unsafe.Pointer]int{}}

type numbering struct {
	mu      sync.Mutex
	list    []unsafe.Pointer
	numbers map[unsafe.Pointer]int // the index in list, plus 1
}

func (n *numbering) reset() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, p := range n.list {
		delete(n.numbers, p)
	}
	clear(n.list)
	n.list = n.list[:0]
}

// AddPointer gives p the next number, unless it has one.
func AddPointer(p unsafe.Pointer) {
	pointers.mu.Lock()
	defer pointers.mu.Unlock()
	if pointers.numbers[p] == 0 && !IsAside() {
		pointers.list = append(pointers.list, p)
		pointers.numbers[p] = len(pointers.list)
	}
}

// PointerNumber returns the number of p in this run, or 0 if it has none.
func PointerNumber(p unsafe.Pointer) int {
	pointers.mu.Lock()
	defer pointers.mu.Unlock()
	return pointers.numbers[p]
}
