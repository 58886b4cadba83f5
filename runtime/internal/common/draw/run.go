//go:build go1.27

package draw

import (
	"sync"
	"sync/atomic"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// Nodes is the number of nodes that have streams of their own.
const Nodes = 64

// current is the latest run.
var current struct {
	seed    atomic.Uint64
	number  atomic.Uint64 // counts the calls of Seed
	asides  atomic.Uint64 // numbers that were drawn aside
	on      atomic.Bool   // from Begin to End
	node    atomic.Uint32
	aside   atomic.Int32 // how many calls of BeginAside have not ended
	resumed atomic.Bool  // the run continues from a snapshot

	mu       sync.Mutex // guards what follows
	streams  []*Stream  // from which the run has drawn
	cleanups []func()
}

// wanted is set if the program has a stream. Other programs pay nothing for a run.
var wanted atomic.Bool

// Wanted reports whether any code of the program takes numbers from its runs.
func Wanted() bool { return wanted.Load() }

// On reports whether a run is in progress.
func On() bool { return current.on.Load() }

// Begin starts a run.
func Begin(seed uint64) {
	if !Wanted() {
		return
	}
	current.on.Store(true)
	Seed(seed)
}

// Seed starts the streams and the clock of a run again, with another seed.
func Seed(seed uint64) {
	if !On() {
		return
	}
	current.mu.Lock()
	defer current.mu.Unlock()
	current.number.Add(1)
	current.seed.Store(seed)
	current.asides.Store(0)
	current.node.Store(0)
	current.aside.Store(0)
	current.resumed.Store(false)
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
	current.on.Store(false)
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
	return current.number.Load()
}

// Resumed reports whether the run continues from a snapshot.
func Resumed() bool { return current.resumed.Load() }

// SetNode selects the node whose streams are used. It is less than [Nodes].
func SetNode(node uint32) {
	if On() {
		current.node.Store(node)
	}
}

// Node returns the node that [SetNode] has selected.
func Node() uint32 { return current.node.Load() }

// BeginAside starts work that only some runs of an input do, such as logging. Until [EndAside], no stream
// advances and no time passes, so the rest of the run is the same without that work.
func BeginAside() {
	if On() {
		current.aside.Add(1)
	}
}

// EndAside ends what [BeginAside] has started.
func EndAside() {
	if IsAside() {
		current.aside.Add(-1)
	}
}

// IsAside reports whether the current code runs only for a timeline, and so must not change the run.
func IsAside() bool { return current.aside.Load() > 0 }

// A Stream has the numbers of one place in the code.
type Stream struct {
	key    uint64
	listed atomic.Bool // it is among current.streams
	drawn  [Nodes]uint32
}

// NewStream returns the stream of the place that key identifies.
func NewStream(key uint64) *Stream {
	wanted.Store(true)
	return &Stream{key: key}
}

// Next returns the next number for the current node. Call it only during a run.
func (s *Stream) Next() uint64 {
	h := hashing.Fold(current.seed.Load(), s.key)
	if IsAside() {
		return hashing.Fold(^h, current.asides.Add(1))
	}
	if !s.listed.Load() {
		s.list()
	}
	node := current.node.Load()
	n := atomic.AddUint32(&s.drawn[node], 1)
	return hashing.Fold(h, uint64(node)<<32|uint64(n))
}

func (s *Stream) list() {
	current.mu.Lock()
	defer current.mu.Unlock()
	if s.listed.CompareAndSwap(false, true) {
		current.streams = append(current.streams, s)
	}
}

func (s *Stream) reset() {
	s.listed.Store(false)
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
