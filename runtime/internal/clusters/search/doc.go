//go:build go1.26

// Package search is the loop that searches a simulated cluster:
//
//	pick the mutator that lacks most of its share of the cost          mutators.go, shares.go
//	if it needs one, pick a rare feature and its cheapest scenario     package feature
//	play the plan; draw each further step while it runs                package generate
//	keep the scenario for each feature that is new, or now cheaper     package feature
//
// A mutator is a name and a fixed weight for a source of plans. A source says itself whether it has work. There
// are five types of source:
//
//	fresh.go  runs of a new cluster
//	cases.go  the next open case of the sweep
//	rare.go   the scenario of a rare feature, and further steps
//	near.go   an edit of a scenario that the user has committed
//	goal.go   the episodes that lead to a goal
//
// Snapshots are a cache of the executor, so the loop does not know of them. It counts cost in scheduling
// steps and never in time, so one worker with a seed is deterministic while its snapshots fit in memory.
package search
