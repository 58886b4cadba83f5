//go:build go1.26

package draw

import (
	"sort"
	"sync/atomic"
	"unsafe"
)

// A Cause is a place in the code under test at which two runs of one input may differ.
type Cause struct {
	Pos string // file:line:col, as in the manifest

	ran  uint32
	next *Cause
}

// lastCause is the head of the list of causes that have run. The list has no lock, because in a simulated
// cluster taking one would make the first run of a process differ from the others.
var lastCause unsafe.Pointer

func causes() *Cause { return (*Cause)(atomic.LoadPointer(&lastCause)) }

// Ran notes that the place has run.
func (c *Cause) Ran() {
	isFirst := atomic.LoadUint32(&c.ran) == 0 && atomic.CompareAndSwapUint32(&c.ran, 0, 1)
	if !isFirst {
		return
	}
	for {
		c.next = causes()
		if atomic.CompareAndSwapPointer(&lastCause, unsafe.Pointer(c.next), unsafe.Pointer(c)) {
			return
		}
	}
}

// Causes returns the sorted positions of the causes that have run in this process.
func Causes() (positions []string) {
	for c := causes(); c != nil; c = c.next {
		positions = append(positions, c.Pos)
	}
	sort.Strings(positions)
	return positions
}
