//go:build go1.27

// Package sharing deals with the fact that all nodes of a harness live in one process, which no crash ends.
//
// Where it can, it gives each start of a node its own value of a package [Variable]. Only one node runs at a time, so
// [Enter] moves that node's values into the variables. A node gets its value when it first uses the variable, and the
// variables of the process get their values back when the run ends.
//
// Whatever nodes still share is a [Crossing]. A run that has passed one tells nothing, unless the harness accepts it.
//
// The instrumented copy declares both through package seeded; see rewrite/internal/determine. Goroutines in the
// background may call their methods. All other calls come from the run.
package sharing
