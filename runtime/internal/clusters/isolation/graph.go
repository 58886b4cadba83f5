//go:build go1.27

package isolation

import (
	"slices"
	"sort"
)

// A relation is the kind of an edge, or a set of kinds.
type relation uint8

const (
	ww relation = 1 << iota
	wr
	rw
	rt
	// A forced edge leads from a joined version to a later chain. It is an rw edge, and also a ww
	// edge, since no write may come between the read and the write of its transaction.
	forced
	// A link continues the edge that has entered an auxiliary node.
	link relation = 0
)

// A node is a transaction's index or, above those, an auxiliary node. That stands for a set of
// transactions, such as all later writers of a key, so that transitive edges take linear space.
type node = int32

const none node = -1

type edge struct {
	to   node
	key  int32 // an index into checker.keys
	kind relation
}

// A graph holds the dependencies of a history. No path leads from a transaction to itself through
// auxiliary nodes alone.
type graph struct {
	txns  node    // the number of transactions
	start []int32 // the edges from v are edges[start[v]:start[v+1]]
	edges []edge
	roots []int // the transactions in the order of their calls
}

func (g *graph) nodes() node { return node(len(g.start) - 1) }

// A builder makes a graph in two passes: the first counts the edges, the second stores them.
type builder struct {
	*checker
	graph
	kinds   relation // the edges to include
	storing bool
	free    node  // the next auxiliary node
	key     int32 // the key at hand
}

func (c *checker) graph(kinds relation) *graph {
	n := node(len(c.history))
	b := &builder{checker: c, kinds: kinds, txns: n, start: make([]int32, n+1), roots: c.byCall}
	b.pass()
	for v := 1; v < len(b.start); v++ {
		b.start[v] += b.start[v-1]
	}
	b.edges, b.storing = make([]edge, b.start[len(b.start)-1]), true
	b.pass()
	return &b.graph
}

func (b *builder) pass() {
	b.free = b.txns
	for i, k := range b.keys {
		b.key = int32(i)
		b.readEdges(k)
		b.orderEdges(k)
	}
	if b.kinds&rt != 0 {
		b.realTimeEdges()
	}
}

// reserve returns the first of n new auxiliary nodes.
func (b *builder) reserve(n int) node {
	if !b.storing {
		b.start = append(b.start, make([]int32, n)...)
	}
	b.free += node(n)
	return b.free - node(n)
}

func (b *builder) edge(from, to node, kind relation) {
	switch {
	case from == none || to == none || kind&^b.kinds != 0:
	case b.storing:
		b.start[from]--
		b.edges[b.start[from]] = edge{to, b.key, kind}
	default:
		b.start[from]++
	}
}

// union returns a node that stands for the transactions of both u and v.
func (b *builder) union(u, v node) node {
	if u == none {
		return v
	}
	if v == none {
		return u
	}
	both := b.reserve(1)
	b.edge(both, u, link)
	b.edge(both, v, link)
	return both
}

// suffixes returns, for each i up to n, a node that stands for member(i) to member(n-1).
func (b *builder) suffixes(n int, member func(int) node) []node {
	nodes := make([]node, n+1)
	nodes[n] = none
	for i := n - 1; i >= 0; i-- {
		nodes[i] = b.union(member(i), nodes[i+1])
	}
	return nodes
}

// readEdges adds the wr edges of k. A list shows every version up to the one that was read.
func (b *builder) readEdges(k *key) {
	if !k.list {
		for _, r := range k.reads {
			if r.saw != nil {
				b.edge(node(r.saw.txn), node(r.txn), wr)
			}
		}
		return
	}
	versions := k.chains[0].versions
	readers := b.reserve(len(versions)) // of a version or a later one
	for i, v := range versions[1:] {
		at := readers + node(i+1)
		b.edge(node(v.txn), at, wr)
		b.edge(at-1, at, link)
	}
	for _, r := range k.reads {
		b.edge(readers+node(r.saw.index), node(r.txn), link)
	}
}

// orderEdges adds the ww, forced and rw edges of k.
func (b *builder) orderEdges(k *key) {
	for _, ch := range k.chains {
		writers := none
		for _, v := range slices.Backward(ch.versions) {
			v.later = writers
			b.edge(node(v.txn), writers, ww)
			writers = b.union(node(v.txn), writers)
		}
		ch.writers = writers
	}
	b.laterChains(k)
	for _, ch := range k.chains {
		for _, v := range ch.versions {
			if v.joined {
				b.edge(node(v.txn), ch.later, forced)
			} else {
				b.edge(node(v.txn), ch.later, ww)
			}
		}
	}
	if b.kinds&rw == 0 {
		return
	}
	for _, r := range k.reads {
		switch reader := node(r.txn); {
		case r.saw == nil:
		case r.own == nil:
			b.edge(reader, r.saw.later, rw)
			b.edge(reader, r.saw.chain.later, rw)
		case r.own != r.saw.next():
			// With the ww edge back, this is a cycle of two, so other edges would shorten none.
			b.edge(reader, node(r.saw.next().txn), rw)
		}
	}
}

// laterChains sets the field later of each chain of k.
func (b *builder) laterChains(k *key) {
	chains := k.chains[1:]
	from := b.suffixes(len(chains), func(i int) node { return chains[i].writers })
	k.chains[0].later = from[0]
	for i, ch := range chains {
		j := sort.Search(len(chains), func(j int) bool { return chains[j].last.time > ch.first.time })
		if j > i {
			ch.later = from[j]
			continue
		}
		// Leave ch itself out. After breakCycles, this loop meets each chain at most once.
		ch.later = from[i+1]
		for _, other := range chains[j:i] {
			ch.later = b.union(other.writers, ch.later)
		}
	}
}

// realTimeEdges adds an edge from each Committed transaction to all that are called after its return.
func (b *builder) realTimeEdges() {
	calls := make([]int64, len(b.byCall))
	for i, t := range b.byCall {
		calls[i] = b.history[t].Call
	}
	from := b.suffixes(len(calls), func(i int) node { return node(b.byCall[i]) })
	for t := range b.history {
		if txn := &b.history[t]; txn.Outcome == Committed {
			b.edge(node(t), from[sort.Search(len(calls), func(i int) bool { return calls[i] > txn.Return })], rt)
		}
	}
}
