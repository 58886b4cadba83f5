//go:build go1.27

package probe

import (
	"encoding/binary"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// maxNodes bounds the nodes that have a random stream of their own.
const maxNodes = draw.Nodes

// random is the randomness of the run: the n-th draw of a node is a hash of
// the seed, the node and n, so that a changed event on one node leaves the
// draws of the others as they were.
var random streams

type streams struct {
	seed  uint64
	node  uint64
	draws [maxNodes]uint64
}

// Seed reseeds all random streams of the run, usually from the input.
func Seed(seed uint64) {
	random = streams{seed: seed}
	draw.Seed(seed)
}

// Node declares that what follows happens on node n of the system under test. [Rand]
// then draws from that node's stream, and so do the random numbers and map orders of
// the code under test. Nodes above 63 share streams.
func Node(n int) {
	random.node = uint64(n) % maxNodes
	draw.SetNode(uint32(random.node))
	if nodeWatcher != nil {
		nodeWatcher(n)
	}
}

var nodeWatcher func(n int)

// WatchNodes passes the argument of each later call of [Node] to f. A nil f ends that.
func (Run) WatchNodes(f func(n int)) { nodeWatcher = f }

// KeepRandom calls f and undoes its random draws. A timeline can thus call the String methods of
// the code under test without changing the run.
func (Run) KeepRandom(f func()) {
	before := random
	asideUncounted(f)
	random = before
}

// A Cause is a place at which two runs of one input may differ. Generated code alone uses it.
type Cause = draw.Cause

// Rand draws from the stream of the current node.
func Rand() uint64 {
	n := &random.draws[random.node]
	*n++
	return mix(random.seed ^ mix(random.node<<48|*n))
}

// Reader is an endless io.Reader of Rand, in place of crypto/rand.Reader.
type Reader struct{}

// Read fills p from the stream of the current node.
func (Reader) Read(p []byte) (int, error) {
	var word [8]byte
	for i := 0; i < len(p); i += 8 {
		binary.LittleEndian.PutUint64(word[:], Rand())
		copy(p[i:], word[:])
	}
	return len(p), nil
}

// Source is a math/rand source of Rand.
type Source struct{}

// Uint64 draws 64 bits.
func (Source) Uint64() uint64 { return Rand() }

// Int63 draws 63 bits.
func (Source) Int63() int64 { return int64(Rand() >> 1) }

// Seed does nothing: the stream belongs to the run.
func (Source) Seed(int64) {}
