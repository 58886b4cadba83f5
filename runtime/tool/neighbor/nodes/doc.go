//go:build go1.27

// Package nodes judges a scenario of nodes, and makes its neighbors; see the package above this one. The ijongo command
// and plain go test share it, so that they agree.
//
// A near neighbor has the faults and operations of its scenario, at other times, calls, visits or nodes. A stronger
// neighbor undoes what shrinking has weakened, so that half a fix does not pass. A new search would find more, but also
// any other bug that fails the same check, and so would keep a fixed scenario failing.
//
// Stronger neighbors stay within the harness's Faults, LongestFault and Tolerated:
//
//	after half a fix that       a neighbor has
//	syncs late or never         a power cut for a kill, also before a sync
//	waits or retries longer     longer faults
//	survives one fault          repeated faults, or slower work
//	adds a copy or nodes        faults on more nodes, or nodes away
//	rejects one value of a lie  other values, or the lie in every message
//	enlarges a batch or window  repeated operations, or a late duplicate
//	copes with one more call    further operations between the steps
//
// Near neighbors get at least half of the runs, and the runs double if a step has lost its effect. Stronger neighbors
// then get half as many again, and those with further operations as many again.
//
// If steps have lost their effect, the search goes on from the neighbor that has lost least. So it can follow several
// edits, such as a later start and a further sync.
//
//	judge.go    the verdict on a scenario, from other seeds and from neighbors
//	checks.go   whether the harness still makes the check that the scenario expects
//	search.go   the order of the runs
//	trial.go    one neighbor, and what its run has lost
//	changes.go  the neighbors of any scenario, with crashes.go, holds.go, nodes.go and waits.go
//	repairs.go  the neighbors that may give a step its effect back, with triggers.go
//	fixed.go    whether a fix explains the effects that no neighbor has, with explain.go and successors.go
//	stronger.go the stronger neighbors, with powercuts.go, longer.go, repeats.go, wider.go and crowds.go
package nodes
