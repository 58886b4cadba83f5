//go:build go1.26

// Package seeded has what an instrumented copy calls in place of random numbers, the order of maps and the
// clock. During a run of a harness the results follow from the input and the current node. At all other times
// they are the real ones.
//
// Only generated code imports this package. See docs/reference/determinism.md in the repository for what is
// replaced, and the package rewrite/internal/determine for how.
package seeded
