//go:build go1.27

package draw

import (
	"slices"
	"sync/atomic"
)

// A Cause is a place in the code under test at which two runs of one input may differ.
type Cause struct {
	Pos string // file:line:col, as in the manifest

	ran  atomic.Bool
	next *Cause
}

// lastCause is the head of the list of causes that have run. The list has no lock, because in a simulated
// cluster taking one would make the first run of a process differ from the others.
var lastCause atomic.Pointer[Cause]

// Ran notes that the place has run.
func (c *Cause) Ran() {
	isFirst := !c.ran.Load() && c.ran.CompareAndSwap(false, true)
	if !isFirst {
		return
	}
	for {
		c.next = lastCause.Load()
		if lastCause.CompareAndSwap(c.next, c) {
			return
		}
	}
}

// Causes returns the sorted positions of the causes that have run in this process.
func Causes() (positions []string) {
	for c := lastCause.Load(); c != nil; c = c.next {
		positions = append(positions, c.Pos)
	}
	slices.Sort(positions)
	return positions
}
