//go:build go1.27

package sim

import (
	"github.com/ijongo/ijongo/runtime/internal/common/fifo"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
)

// MaxNodes bounds the nodes of a network.
const MaxNodes = 16

// MaxQueue is the default capacity of a link. Further messages are dropped.
const MaxQueue = 64

// A Network carries messages between nodes 0..n-1. Links are numbered
// from*n + to.
type Network struct {
	n        int
	queues   []fifo.Queue     // n*n of them, or more
	cut      [MaxNodes]uint32 // cut[from] has bit to if the link is cut
	inFlight int
	extra    int // the capacity of a link beyond MaxQueue
}

// SetCapacity lets each link hold n messages instead of [MaxQueue].
func (w *Network) SetCapacity(n int) { w.extra = n - MaxQueue }

// Reset empties and heals the network, for n nodes.
func (w *Network) Reset(n int) {
	w.Clear()
	w.Heal()
	w.size(n)
}

// size makes w, which is empty, one for n nodes.
func (w *Network) size(n int) {
	w.n = n
	for len(w.queues) < n*n {
		w.queues = append(w.queues, fifo.Queue{})
	}
}

// CopyFrom makes w a copy of src, cloning each message and reusing w's memory.
func (w *Network) CopyFrom(src *Network, clone func(any) any) {
	w.empty()
	w.size(src.n)
	w.cut, w.inFlight = src.cut, src.inFlight
	w.extra = src.extra
	for l := 0; l < src.n*src.n; l++ {
		from, to := &src.queues[l], &w.queues[l]
		for _, msg := range from.All() {
			to.Push(clone(msg))
		}
	}
}

// Send queues a message on a link and reports whether it was accepted. It drops the
// message if the link is partitioned or full.
func (w *Network) Send(from, to int, msg any) bool {
	if !w.Accepts(from, to) {
		if narrate.On() {
			narrate.Message(narrate.Refuse, w.n, from, to, msg)
		}
		return false
	}
	w.queues[from*w.n+to].Push(msg)
	w.inFlight++
	return true
}

// Accepts reports whether Send would accept a message, so that a harness need not copy
// one that would be dropped.
func (w *Network) Accepts(from, to int) bool {
	return !w.Cut(from, to) && w.queues[from*w.n+to].Len() < MaxQueue+w.extra
}

// InFlight returns the number of queued messages.
func (w *Network) InFlight() int { return w.inFlight }

// Waiting returns the number of messages queued on a link.
func (w *Network) Waiting(from, to int) int { return w.queues[from*w.n+to].Len() }

// Visit calls f for each queued message, link by link, oldest first.
func (w *Network) Visit(f func(from, to int, msg any)) {
	for l := 0; l < w.n*w.n; l++ {
		for _, msg := range w.queues[l].All() {
			f(l/w.n, l%w.n, msg)
		}
	}
}

// Open returns the first link at or after a, cyclically, that has a message and is not
// partitioned, or -1.
func (w *Network) Open(a int) int { return w.find(a, true) }

// Busy returns the first link at or after a, cyclically, that has a message, or -1.
func (w *Network) Busy(a int) int { return w.find(a, false) }

func (w *Network) find(a int, open bool) int {
	if w.inFlight == 0 {
		return -1
	}
	links := w.n * w.n
	for i, l := 0, a%links; i < links; i++ {
		if w.queues[l].Len() > 0 && !(open && w.Cut(l/w.n, l%w.n)) {
			return l
		}
		if l++; l == links {
			l = 0
		}
	}
	return -1
}

// Link returns the two ends of a link.
func (w *Network) Link(link int) (from, to int) { return link / w.n, link % w.n }

// First returns the first message of a link, which stays there, or nil.
func (w *Network) First(from, to int) any {
	if q := &w.queues[from*w.n+to]; q.Len() > 0 {
		return q.All()[0]
	}
	return nil
}

// Take removes the first message of a link, to be delivered or dropped. It
// returns nil if there is none.
func (w *Network) Take(link int) any {
	q := &w.queues[link]
	if q.Len() == 0 {
		return nil
	}
	if narrate.On() {
		w.traceFirst(narrate.Take, link)
	}
	w.inFlight--
	return q.Pop()
}

// Duplicate puts clone(the first message of a link) after the last one.
func (w *Network) Duplicate(link int, clone func(any) any) {
	q := &w.queues[link]
	if n := q.Len(); n == 0 || n >= MaxQueue+w.extra {
		return
	}
	if narrate.On() {
		w.traceFirst(narrate.Duplicate, link)
	}
	q.Push(clone(q.All()[0]))
	w.inFlight++
}

// Reorder moves the first message of a link back, after the next k.
func (w *Network) Reorder(link, k int) {
	q := &w.queues[link]
	if narrate.On() && q.Len() > 1 && k > 0 {
		w.traceFirst(narrate.Reorder, link)
	}
	msgs := q.All()
	for i := 0; i+1 < len(msgs) && k > 0; i, k = i+1, k-1 {
		msgs[i], msgs[i+1] = msgs[i+1], msgs[i]
	}
}

// Partition cuts the links from the nodes in one set to those in the other,
// and nothing else: a one-way partition. The sets are bit masks.
func (w *Network) Partition(from, to uint32) {
	if all := uint32(1)<<uint(w.n) - 1; narrate.On() && from&all != 0 && to&all != 0 {
		narrate.Change(narrate.Partition, from&all, to&all)
	}
	for i := 0; i < w.n; i++ {
		if from>>i&1 != 0 {
			w.cut[i] |= to &^ (1 << i)
		}
	}
}

// Heal removes all partitions.
func (w *Network) Heal() {
	var none [MaxNodes]uint32
	if narrate.On() && w.cut != none {
		narrate.Change(narrate.Heal, 0, 0)
	}
	w.cut = none
}

// Cut reports whether a link is partitioned.
func (w *Network) Cut(from, to int) bool { return w.cut[from]>>to&1 != 0 }

// Clear drops all queued messages.
func (w *Network) Clear() {
	if narrate.On() && w.inFlight > 0 {
		narrate.Change(narrate.Clear, 0, 0)
	}
	w.empty()
}

func (w *Network) empty() {
	for l := 0; l < w.n*w.n; l++ {
		w.queues[l].Clear()
	}
	w.inFlight = 0
}
