//go:build go1.27

package background

import (
	"sync/atomic"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// A Place is a statement of the code under test that starts a goroutine, sets a timer or selects.
type Place struct {
	draw.Cause

	isEarly atomic.Bool // the place has run before Exclude
	next    *Place      // in the list of early places
}

var (
	excluding atomic.Bool           // Exclude is in effect
	lastEarly atomic.Pointer[Place] // the head of the list of early places, which like that of package draw must have no lock
)

// Exclude waits until the goroutines in the background are blocked, so that their start does not race with the first
// run. Until undo is called, only the goroutine of the harness counts as running the nodes.
func Exclude() (undo func()) {
	const patience = time.Second // a goroutine may never block
	if lastEarly.Load() != nil {
		Await(time.Now().Add(patience))
	}
	excluding.Store(true)
	return func() { excluding.Store(false) }
}

// IsExcluded reports whether the calling goroutine is known to run no node.
func IsExcluded() bool { return excluding.Load() && !draw.Scheduled() && !IsHarness() }

// Starts notes that the place starts a goroutine or a timer. That is a mistake only if a node does it.
func (p *Place) Starts() {
	switch {
	case !excluding.Load():
		p.noteEarly()
	case IsExcluded():
		p.Ran()
	default:
		p.Cause.Starts()
	}
}

// Selects notes that Go's scheduler makes a choice at the place.
func (p *Place) Selects() {
	if excluding.Load() {
		p.Cause.Selects()
	} else {
		p.noteEarly()
	}
}

func (p *Place) noteEarly() {
	isFirst := !p.isEarly.Load() && p.isEarly.CompareAndSwap(false, true)
	if !isFirst {
		return
	}
	for {
		p.next = lastEarly.Load()
		if lastEarly.CompareAndSwap(p.next, p) {
			return
		}
	}
}

// Causes is like [draw.Causes]. A place that has run only before [Exclude] is mostly harmless, so it is among
// them only once two runs of one input have differed.
func Causes(runsDiffer bool) []string {
	if runsDiffer || !excluding.Load() {
		for p := lastEarly.Load(); p != nil; p = p.next {
			p.Ran()
		}
	}
	return draw.Causes()
}
