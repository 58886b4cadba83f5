// Package operation draws calls of the operations that a harness has handed to the search.
//
// Calls that are drawn uniformly seldom meet: most name an object that is not there. So a
// [Swarm], which makes the calls of one run, keeps to a few operations, optional arguments and
// names (Groce et al., Swarm Testing, ISSTA 2012). It repeats calls, in some runs as a load on a few
// objects, and derives most others from an earlier one: the same machine and objects, with another
// operation or one other argument. An operation that needs a resource follows one that makes it, as
// in syzkaller.
//
// A [Tally] is what a search has learnt from the results: which operations succeed, and with which
// arguments. Later swarms vary those calls.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package operation
