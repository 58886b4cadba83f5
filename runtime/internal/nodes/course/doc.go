//go:build go1.27

// Package course describes a run of a harness of nodes: a [Course] with a list of [Step] values.
//
// People read a course as a scenario, and the two convert into each other without a run.
//
// Fuzzers that mutate bytes get a [Header] and events, which become a course before they run (bytes.go). What an event
// means depends on the settings of its run, but never on what earlier events have done. The price is that many random
// events do nothing, such as a delivery on an empty link. Events have no triggers, and change their meaning when the
// harness gains an operation or a setting. Only the scenario lasts.
package course
