//go:build go1.26

// Package scenario parses and prints scenarios. A harness need not import it. It is for tools that
// read or generate scenario files.
//
// A scenario is the faults and operations of one run of a cluster, as text:
//
//	ijongo scenario 1
//	test FuzzServers
//	seed 4711
//
//	when role becomes Leader, 2nd time: partition it from peers for 1.2s
//	when installs on whoever role = Follower: after 3ms, powercut it for 1s
//	expect "the members agree"
//
// The two lines that begin with "when" are steps. Steps happen in order. Each step waits for a time
// or for an annotated state, and then injects a fault or calls an operation. The language is
// described in docs/reference/scenarios.md in the repository.
//
// Version 2 is for a harness of package nodes. Its steps need no cue, and can act on single messages, as
// "deliver a to b" does. Its triggers name only annotations.
//
// This package checks only the syntax. Packages cluster and nodes check the names against a harness and
// play the steps.
//
// The package needs a toolchain of Go 1.26 or later, whatever your go.mod says, and no other module.
package scenario
