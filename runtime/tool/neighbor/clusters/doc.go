//go:build go1.27

// Package clusters judges the scenario of a cluster, and makes its neighbors; see the package above this one. Only the
// ijongo command uses it, because it needs the outline of the source.
//
//	judge.go    how the scenario and its variants share the runs
//	changes.go  the scenario at other visits, times and machines, and the order of all neighbors
//	places.go   the same at other places in the code
//	stronger.go the same with harsher faults, or more operations
//	longer.go   the same with longer faults
//	follow.go   the scenario at what has become of its places
//
// Neighbors stay within the limits of the harness. They get the runs that the scenario's rate can spare, or else up to
// two thirds more.
package clusters
