//go:build go1.27

// Package seeded has what an instrumented copy calls in place of random numbers, the order of maps and the
// clock. During a run of a harness the results follow from the input and the current node. At all other times
// they are the real ones.
//
// A saved input keeps its meaning through most edits, because each call and loop has random numbers of its own. They
// change if you rename its function, add a similar call or loop above it there, or add or remove a replace line for
// its module. So before a saved failure counts as fixed, its events have to pass with up to 1,000 other seeds.
//
// Only generated code imports this package. See docs/reference/determinism.md in the repository for what is
// replaced, and the package rewrite/internal/determine for how.
package seeded
