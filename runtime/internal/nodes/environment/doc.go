//go:build go1.27

// Package environment plays the runs of a harness of nodes. Its [World] has all that lies outside a node: the
// network, the clocks, the disks and the checks. Package nodes gives it types, and package course says what a run
// consists of.
//
// A run starts all nodes, takes its steps (steps.go), and ends with the recovery (recovery.go), in which there are
// no faults and the checks of liveness have to come true. A node acts only when the world calls it (process.go).
// A step can wait for a protocol state (trigger.go), and a search can add steps while the run goes on (course.go).
//
// The annotations that nodes pass, and the events of the world, are matched with suspicions (passage.go).
//
// The work of a node takes time (work.go), and the world can hold it in the middle of that work (hold.go): during a
// sync, at a lock or a channel (place.go), or in a callback (trouble.go). Other events go on meanwhile (inbox.go).
//
// Messages also carry the packets of connections (connections.go) and blocking calls (call.go).
//
// The checks are listed in spec.go. They judge what nodes decide (decisions.go, slots.go), their answers (requests.go,
// registers.go), streams (flow.go, leftovers.go, hangup.go), nodes that hear nothing (silence.go), quiet and stopped nodes (idle.go),
// mild faults (mild.go), rejections without faults (health.go) and storms (storm.go).
//
// A run counts only if some check has had something to judge (subjects.go).
//
// Faulty nodes are not judged (faulty.go), and steps change what they send (lies.go, sign.go, known.go).
//
// A run goes on past a known failure (passed.go). Otherwise it ends where it fails, also in the middle of work
// (halt.go): in an endless loop (hang.go), or at a deadlock of a node with goroutines (stuck.go) or without
// (blocked.go). To explain a failure, a run can differ from its course (experiment.go, spare.go), and record what the
// nodes do (trail.go) and which message has led to which (history.go).
//
// The world has no locks, because one goroutine runs at a time. It keeps its memory between runs, so that an event
// allocates only the copies of messages and records.
package environment
