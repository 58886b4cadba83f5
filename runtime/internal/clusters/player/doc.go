//go:build go1.27

// Package player is the part of a cluster that runs in the simulator. Machine 0 ([Harness]) plays
// the script, starts the other machines, runs the clients and makes the checks. Every process
// reports its protocol states to it (visits.go, callers.go), and leaves its feedback when it ends (observe.go).
// So does machine 0 itself, where only the goroutines of libraries can be delayed (clients.go).
// It also checks the obligations that any machine opens (obligations.go), retries the final checks
// (retry.go), and keeps a run of a search within its limit of cost (limit.go). For an experiment it
// lets a step act at a single system call or statement (trail.go).
//
// For suspicions, every process reports its passages, and machine 0 adds the events of the world (passages.go).
// Machine 0 matches them, and makes a visit of each stage that is passed (stages.go).
//
// A steered run has to equal its replay. So the harness makes the same calls and allocations for
// an open step as for the one that it turns out to be, and keeps what only the executor needs in
// the control block.
package player
