// Package repro runs a failing input again, with variations: to judge whether the failure is still
// there, and to shrink it. It needs only a [Runner], so a campaign can use it. Package stored finds
// and builds the target of an input on disk.
//
// One run proves that a failure exists, and nothing once the code has changed: the same input is
// then another run. What lasts is the [Rate] at which similar inputs fail. Those of a scenario differ
// in their seeds, and those of a byte input are its mutants. [Judge] runs as many of them as a
// [Rule] requires, and [Shrink] compares scenarios by their rates.
//
// Shrink keeps the rate that it is given, but seldom gains one. The bulk of the faults is
// removed before, on the evidence of a single failing run, since each further seed would
// multiply the cost. Where a failure needs luck and every fault is another chance of it, the
// few that stay may fail with no other seed, although all of them together did with many.
package repro
