//go:build go1.27

// Package executor makes the runs of a cluster: a request goes in, and an outcome comes out
// (package run). It works outside the simulator, in a worker of the search.
//
//	executor.go   a run, from request to outcome; verdict.go, race.go, blame.go and denial.go say what has failed
//	process.go    starts machine 0; reuse.go keeps the one process of a cluster for many runs
//	seal.go       gives it the same variables and paths on every host
//	execution.go  pauses a run, so that its script can be rewritten
//	snapshot.go   freezes a paused run and branches from it; cache.go keeps snapshots
//	prefix.go     continues a scenario from the snapshot of its longest known prefix
//	recheck.go    repeats a run without a crash that may have erased a failure
//	limit.go      bounds the cost of the runs of a search
//	meter.go      measures those runs for the account of the search
//	search.go     joins package search to the engine; drawn.go makes its runs, and check.go compares them with replays
//
// A search refuses a suspicion that names a machine or an operation which the cluster lacks (suspicions.go).
//
// A recheck also covers the restarts that checks and views make. A request that still waits in the recheck, but may
// yet end, gets only a note.
//
// For the limit of cost, a run's count begins again during an outage, and at each step of a stored or randomly
// drawn scenario.
package executor
