//go:build go1.27

// Package draw holds what a run of bytes or nodes takes from its input in place of chance: streams of
// numbers, a clock, and an order of pointers. Package seeded gives them to the code under test.
//
// Each place in that code has a [Stream] for each node. The n-th number of a stream is a hash of the run's
// seed, the place, the node and n. So deleting an event, or adding a loop to another function, changes few of the
// numbers, and never those of probe.Rand, on which saved inputs depend.
//
// There is one run in a process at a time. The code under test may have goroutines, even ones that outlive
// their run, so every function is safe for concurrent use.
package draw
