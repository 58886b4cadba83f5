//go:build go1.26

// Package target connects a harness of nodes to the engine and to go test.
//
// Package world plays only bytes. This package converts a scenario to bytes and back, words the results of a run by
// the steps of its scenario, and adds up what the runs of a search have tested.
package target
