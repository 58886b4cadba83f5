//go:build go1.26

package background

import (
	"sync/atomic"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// A Place is a statement of the code under test that starts a goroutine, sets a timer or selects.
type Place struct {
	draw.Cause

	isEarly uint32 // 1 if the place has run before Exclude
	next    *Place // in the list of early places
}

var (
	excluding uint32         // 1 while Exclude is in effect
	lastEarly unsafe.Pointer // the head of the list of early places, which like that of package draw must have no lock
)

func isExcluding() bool   { return atomic.LoadUint32(&excluding) == 1 }
func earlyPlaces() *Place { return (*Place)(atomic.LoadPointer(&lastEarly)) }

// Exclude waits until the goroutines in the background are blocked, so that their start does not race with the first
// run. Until undo is called, only the goroutine of the harness counts as running the nodes.
func Exclude() (undo func()) {
	const patience = time.Second // a goroutine may never block
	if earlyPlaces() != nil {
		Await(time.Now().Add(patience))
	}
	atomic.StoreUint32(&excluding, 1)
	return func() { atomic.StoreUint32(&excluding, 0) }
}

// IsExcluded reports whether the calling goroutine is known to run no node.
func IsExcluded() bool { return isExcluding() && !draw.Scheduled() && !IsHarness() }

// Starts notes that the place starts a goroutine or a timer. That is a mistake only if a node does it.
func (p *Place) Starts() {
	switch {
	case !isExcluding():
		p.noteEarly()
	case IsExcluded():
		p.Ran()
	default:
		p.Cause.Starts()
	}
}

// Selects notes that Go's scheduler makes a choice at the place.
func (p *Place) Selects() {
	if isExcluding() {
		p.Cause.Selects()
	} else {
		p.noteEarly()
	}
}

func (p *Place) noteEarly() {
	isFirst := atomic.LoadUint32(&p.isEarly) == 0 && atomic.CompareAndSwapUint32(&p.isEarly, 0, 1)
	if !isFirst {
		return
	}
	for {
		p.next = earlyPlaces()
		if atomic.CompareAndSwapPointer(&lastEarly, unsafe.Pointer(p.next), unsafe.Pointer(p)) {
			return
		}
	}
}

// Causes is like [draw.Causes]. A place that has run only before [Exclude] is mostly harmless, so it is among
// them only once two runs of one input have differed.
func Causes(runsDiffer bool) []string {
	if runsDiffer || !isExcluding() {
		for p := earlyPlaces(); p != nil; p = p.next {
			p.Ran()
		}
	}
	return draw.Causes()
}
