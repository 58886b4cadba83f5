//go:build go1.27

// Package neighbor looks for the failure of a scenario after an edit of the code may have moved it. A neighbor is the
// scenario with a small change, such as a longer wait. Harnesses do not need these packages.
//
// Each engine makes its own neighbors, in the package nodes or clusters below this one. Both have a type Search whose
// method Judge returns a verdict by package rules, and both have these files:
//
//	judge.go     how the scenario and its neighbors share the runs
//	changes.go   the near neighbors: the same steps at other times, visits or machines
//	stronger.go  the neighbors that undo what shrinking has weakened, so that half a fix does not pass
//	longer.go    those of them with longer faults
//
// This package has what they share. The edits of steps are in package runtime/tool/scenario/edit.
//
// A saved scenario may fail only in one of its neighbors. So a change to which neighbors are tried, or to their order,
// has to be checked against the scenarios in examples/*/found.
package neighbor
