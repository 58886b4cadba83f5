//go:build go1.27

package environment

import (
	"runtime"
	"runtime/metrics"
)

// Large messages and records pile up on links, in files and in the nodes. These bounds keep a run within memory.
const (
	weighEvery = 24 << 20  // copied bytes between two measurements of the heap
	fullHeap   = 96 << 20  // a search ends the steps of a run that holds more
	mostHeap   = 256 << 20 // a run that holds more ends at once
)

// weigh measures the memory that the run holds, if it has copied much since the last measurement. Its collections also
// keep the garbage small, which the collector would let grow to several times the heap.
func (w *World) weigh() {
	if w.copier.Large() < w.weighAt {
		return
	}
	w.weighAt = w.copier.Large() + weighEvery
	runtime.GC()
	held := liveHeap() - min(w.heapBefore, liveHeap())
	w.Tally.Full = w.Tally.Full || held > fullHeap
	if held > mostHeap && w.pace.TakesTime() {
		// Large messages use up the memory before they fill a link. With twins, even an exchange of one message doubles.
		if w.network.links.InFlight() >= leastInStorm && w.spec.Twins == 0 {
			w.failIfMultiplying()
		}
		w.endWithoutVerdict("its messages and records took more than 256 MB")
	}
}

// liveHeap returns the bytes that were in use at the latest collection.
func liveHeap() uint64 {
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}
