//go:build go1.27

// Package funnel counts how far the runs of a search get towards its goals, and how they end.
//
// [Questions] lists what a search has to answer. The worker and its campaign derive the same list from the items of
// the program. A [Counter] needs only the bins that a run has hit, so it serves every engine. Its counts add up over
// processes, and package cmd/internal/campaign/answer makes the answers of their sum.
//
// Nodes and clusters also give it the chronicle of each run. From that it counts the faults after the first stage, and
// the checks after the last (bounds.go). Package trial plans the runs that supply the missing faults.
package funnel
