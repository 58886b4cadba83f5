//go:build go1.27

package course

import (
	"math/bits"
	"strings"
)

// MaxNodes bounds the nodes of a run.
const MaxNodes = 16

// Name returns the name of a node: a for node 0, b for node 1, and so on.
func Name(node int) string { return "abcdefghijklmnop"[node : node+1] }

// A Set has a bit for each node.
type Set uint16

// Only returns the set of one node.
func Only(node int) Set { return 1 << node }

// AllOf returns the set of the first n nodes.
func AllOf(n int) Set { return 1<<n - 1 }

// Has reports whether the node is in the set.
func (s Set) Has(node int) bool { return s&Only(node) != 0 }

// Len returns the number of nodes.
func (s Set) Len() int { return bits.OnesCount16(uint16(s)) }

// First returns the lowest node, or MaxNodes if there is none.
func (s Set) First() int { return bits.TrailingZeros16(uint16(s)) }

// Each yields the nodes in order.
func (s Set) Each(yield func(node int) bool) {
	for s != 0 && yield(s.First()) {
		s &= s - 1
	}
}

// String returns the names of the nodes, as in "a c".
func (s Set) String() string {
	var names []string
	for node := range s.Each {
		names = append(names, Name(node))
	}
	return strings.Join(names, " ")
}

// Nth returns the set of one node. The numbers from 0 on select each node in turn. The empty set stays empty.
func (s Set) Nth(n int) Set {
	for range n % max(s.Len(), 1) {
		s &= s - 1 // removes the lowest node
	}
	return s & -s
}
