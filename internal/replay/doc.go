// Package replay plays a scenario with many seeds.
//
// One run proves that a failure exists, and nothing once the code has changed: the same
// seed is then another run. What lasts is the share of seeds with which a scenario fails.
// [Judge] uses it to decide whether a stored failure is still there, and [Shrink] to
// choose among scenarios that are shorter or that name states instead of instants.
//
// Shrink keeps the share that it is given, but seldom gains one. The bulk of the faults is
// removed before, on the evidence of a single failing run, since each further seed would
// multiply the cost. Where a failure needs luck and every fault is another chance of it, the
// few that stay may fail with no other seed, although all of them together did with many.
package replay
