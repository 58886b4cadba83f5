// Package suspicion compiles a seq of places into the stages that the runtime matches. It binds the names of values
// and nodes, checks their types, and works out what an attempt has to keep:
//
//	votes(term, first) on n ~> votes(term, second) on n if second != first
//
//	1  keep node, value 0, value 1
//	2  where node == kept 0; if value 0 == kept 1 && value 1 != kept 2
//
// The caller finds the annotations and functions that the seq names, because only it knows the whole program.
//
// Numbers are computed as in Go, in the types that they have at their places. Go refuses integers of different types, but
// the places of a seq often have such, so they are compared and computed exactly. Strings and other values are hashes,
// so they can only be equal or differ.
package suspicion
