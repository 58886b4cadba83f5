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
// Integers of all types can be compared with each other. They have 64 bits, and an operation is signed if one of its
// operands is. Strings and other values are hashes, so they can only be equal or differ.
package suspicion
