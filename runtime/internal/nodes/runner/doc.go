//go:build go1.27

// Package runner connects a harness of nodes to the worker and to go test.
//
// It converts a scenario to the course that package environment follows, and bytes or a course to a scenario. It
// words the results of a run by the steps of its scenario, and adds up what the runs of a search have tested.
package runner
