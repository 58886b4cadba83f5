// Package count is the pass that inserts the counters of edges. Package edge says which edges need one.
//
// Increments are not atomic, so goroutines may lose counts to each other. The race detector is not told of them.
package count
