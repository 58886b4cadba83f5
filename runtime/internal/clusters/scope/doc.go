//go:build go1.27

// Package scope says what a search may choose in a cluster: which faults on which machines, how many machines may be
// down together, and which operations and settings there are. A [Spec] has these limits, and [Spec.Permit] applies
// them to an action. A scenario that a person writes may exceed them.
package scope
