//go:build go1.27

// Package states numbers and names the protocol states that the nodes of a library visit.
//
// An annotation, or an item of a covergroup, is a [Topic], and each of its values is a [State]. A state gets its
// name at its first visit in the process, so that later visits cost no text and no allocation.
package states
