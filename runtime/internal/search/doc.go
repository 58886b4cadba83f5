//go:build go1.26

// Package search is the loop that searches a simulated cluster:
//
//	pick the mutator that lacks most of its share of the cost          package mutator
//	if it needs one, pick a rare feature and its cheapest scenario     package feature
//	play the plan; take each open step from it, or draw one            package generate
//	keep the scenario for each feature that is new, or now cheaper     package feature
//
// The shares move from the sweep to the corpus as the sweep ends, and as the corpus pays (shares.go). With a goal
// they follow its new states (goal.go).
//
// Snapshots are a cache of the executor, so the loop does not know of them. It counts cost in scheduling
// steps and never in time, so one worker with a seed is deterministic while its snapshots fit in memory.
package search
