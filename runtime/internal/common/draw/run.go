//go:build go1.26

package draw

import (
	"sync"
	"sync/atomic"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// Nodes is the number of nodes that have streams of their own.
const Nodes = 64

// current is the latest run. Its numbers are read and written atomically.
var current struct {
	seed    uint64
	number  uint64 // counts the calls of Seed
	asides  uint64 // numbers that were drawn aside
	on      uint32 // 1 from Begin to End
	node    uint32
	aside   int32  // how many calls of BeginAside have not ended
	resumed uint32 // 1 if the run continues from a snapshot

	mu       sync.Mutex // guards what follows
	streams  []*Stream  // from which the run has drawn
	cleanups []func()
}

// wanted is 1 if the program has a stream. Other programs pay nothing for a run.
var wanted uint32

// Wanted reports whether any code of the program takes numbers from its runs.
func Wanted() bool { return atomic.LoadUint32(&wanted) == 1 }

// On reports whether a run is in progress.
func On() bool { return atomic.LoadUint32(&current.on) == 1 }

// Begin starts a run.
func Begin(seed uint64) {
	if !Wanted() {
		return
	}
	atomic.StoreUint32(&current.on, 1)
	Seed(seed)
}

// Seed starts the streams and the clock of a run again, with another seed.
func Seed(seed uint64) {
	if !On() {
		return
	}
	current.mu.Lock()
	defer current.mu.Unlock()
	atomic.AddUint64(&current.number, 1)
	atomic.StoreUint64(&current.seed, seed)
	atomic.StoreUint64(&current.asides, 0)
	atomic.StoreUint32(&current.node, 0)
	atomic.StoreInt32(&current.aside, 0)
	atomic.StoreUint32(&current.resumed, 0)
	for _, s := range current.streams {
		s.reset()
	}
	current.streams = current.streams[:0]
	clock.reset(seed)
	pointers.reset()
}

// End ends the run, if there is one.
func End() {
	if !On() {
		return
	}
	current.mu.Lock()
	defer current.mu.Unlock()
	for _, f := range current.cleanups {
		f()
	}
	current.cleanups = current.cleanups[:0]
	atomic.StoreUint32(&current.on, 0)
	SetInNode(false) // a node may have panicked
}

// AtEnd makes [End] call f once. The function must not draw.
func AtEnd(f func()) {
	current.mu.Lock()
	defer current.mu.Unlock()
	current.cleanups = append(current.cleanups, f)
}

// Run returns a number that identifies the run in this process, or 0 between runs.
func Run() uint64 {
	if !On() {
		return 0
	}
	return atomic.LoadUint64(&current.number)
}

// Resumed reports whether the run continues from a snapshot.
func Resumed() bool { return atomic.LoadUint32(&current.resumed) == 1 }

// SetNode selects the node whose streams are used. It is less than [Nodes].
func SetNode(node uint32) {
	if On() {
		atomic.StoreUint32(&current.node, node)
	}
}

// Node returns the node that [SetNode] has selected.
func Node() uint32 { return atomic.LoadUint32(&current.node) }

// BeginAside starts work that only some runs of an input do, such as logging. Until [EndAside], no stream
// advances and no time passes, so the rest of the run is the same without that work.
func BeginAside() {
	if On() {
		atomic.AddInt32(&current.aside, 1)
	}
}

// EndAside ends what [BeginAside] has started.
func EndAside() {
	if isAside() {
		atomic.AddInt32(&current.aside, -1)
	}
}

func isAside() bool { return atomic.LoadInt32(&current.aside) > 0 }

// A Stream has the numbers of one place in the code.
type Stream struct {
	key    uint64
	listed uint32 // 1 if it is among current.streams
	drawn  [Nodes]uint32
}

// NewStream returns the stream of the place that key identifies.
func NewStream(key uint64) *Stream {
	atomic.StoreUint32(&wanted, 1)
	return &Stream{key: key}
}

// Next returns the next number for the current node. Call it only during a run.
func (s *Stream) Next() uint64 {
	h := hashing.Fold(atomic.LoadUint64(&current.seed), s.key)
	if isAside() {
		return hashing.Fold(^h, atomic.AddUint64(&current.asides, 1))
	}
	if atomic.LoadUint32(&s.listed) == 0 {
		s.list()
	}
	node := atomic.LoadUint32(&current.node)
	n := atomic.AddUint32(&s.drawn[node], 1)
	return hashing.Fold(h, uint64(node)<<32|uint64(n))
}

func (s *Stream) list() {
	current.mu.Lock()
	defer current.mu.Unlock()
	if atomic.CompareAndSwapUint32(&s.listed, 0, 1) {
		current.streams = append(current.streams, s)
	}
}

func (s *Stream) reset() {
	atomic.StoreUint32(&s.listed, 0)
	copyCounts(&s.drawn, &[Nodes]uint32{})
}

func copyCounts(to, from *[Nodes]uint32) {
	for node := range to {
		// Most nodes do not exist, and a load is much cheaper than a store.
		if n := atomic.LoadUint32(&from[node]); n != atomic.LoadUint32(&to[node]) {
			atomic.StoreUint32(&to[node], n)
		}
	}
}
