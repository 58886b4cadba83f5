//go:build go1.27

package environment

import (
	"runtime"
	"runtime/metrics"
)

// Large messages and records pile up on links, in files and in the nodes. These bounds keep a run within memory.
const (
	weighEvery = 24 << 20 // copied bytes between two measurements of the heap
	fullHeap   = 96 << 20 // a search ends the steps of a run that holds more
)

// weigh measures the memory that the run holds, if it has copied much since the last measurement. Its collections also
// keep the garbage small, which the collector would let grow to several times the heap.
func (ms *messages) weigh() {
	if ms.copier.Large() < ms.weighAt {
		return
	}
	ms.weighAt = ms.copier.Large() + weighEvery
	runtime.GC()
	used := liveHeap() - min(ms.heapBefore, liveHeap())
	ms.tally.Full = ms.tally.Full || used > fullHeap
	if used > ms.current.rules.MostHeap {
		// Large messages use up the memory before they fill a link. With twins, even an exchange of one message doubles.
		if ms.network.Links.InFlight() >= leastInStorm && ms.current.spec.Twins == 0 {
			ms.recovery.failIfMultiplying()
		}
		ms.verdict.endWithoutVerdict("its messages and records took more than 256 MB")
	}
}

// liveHeap returns the bytes that were in use at the latest collection.
func liveHeap() uint64 {
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}
