// Package variant judges the scenario of a cluster, and looks for its failure after an edit of the code may have moved
// it. Package runtime/tool/neighbor does the same for nodes, and both follow package runtime/tool/scenario/rules.
//
//	budget.go    how the scenario and its variants share the runs
//	variants.go  the runs of variants
//	neighbors.go the scenario at other visits, times and machines, and the order of all neighbors
//	places.go    the same at other places in the code
//	outage.go    the same with longer faults
//	stronger.go  the same with harsher faults, or more operations
//	follow.go    the scenario at what has become of its places
//
// Neighbors stay within the limits of the harness. They get the runs that the scenario's rate can spare, or else up to
// two thirds more.
package variant
