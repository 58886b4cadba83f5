//go:build go1.26

// Package step describes a run of a harness of nodes: a [Header], and a list of [Step] values.
//
// The search mutates a run as bytes, in the format of package sim, and people read it as a scenario. What an event
// means depends on the settings of its run, but never on what earlier events have done. So the two forms convert
// into each other without a run, and removing an event leaves the meaning of the others as it was. The price is that
// many random events do nothing, such as a delivery on an empty link. Those cost a few nanoseconds.
//
// Bytes change their meaning when the harness gains an operation or a setting. Only the scenario lasts.
package step
