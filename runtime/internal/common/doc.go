//go:build go1.27

// Package common has no code. The packages below it serve both nodes and clusters, or the parts of this module that
// both import, such as the annotations, package scenario and the worker.
//
// These say what a process does, and what can happen to it:
//
//	abi      the interface of the simulator, with its kinds of fault, delay and wait
//	fault    the table of all that a step can do to a cluster
//	nemesis  the same for nodes
//	fifo     the queue of the messages on a link
//	waits    which goroutines are stuck, and for whom they wait
//
// These judge a run:
//
//	consistency  linearizability, and where two replicas differ
//	view         the answers of a system, compared without a model
//	refusal      the mistakes for which a harness refuses a scenario
//
// These connect a run to the worker and to the code under test:
//
//	run         the request for a run, and its outcome
//	feedback    what a run has touched, and what each annotation has brought
//	narrate     the timeline of a run in the worker's own process
//	trial       the runs by which a search earns the answer "held"
//	settings    the values of the flag -set
//	draw        the random numbers and the clock of such a run
//	background  the goroutines that belong to no run
//	sharing     the package variables of each node, and what nodes still share
//	saved       the saved failures that plain go test replays, or cannot judge
//	constants   the names and limits that the build has found in the code
//
// The utilities are counts, deep, hashing, posix, protobuf, testhost, testseed, testslow and testworker.
//
// No package here imports one below nodes or clusters. If one engine needs code of the other, move that code here.
package common
