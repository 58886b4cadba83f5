// Package fault is the table of moves: all that a step of a scenario can do. A move is one row
// of [Moves], and these read it:
//
//	package scenario  parses and prints it, also for timelines      (Syntax)
//	package script    compiles it for the harness, which injects it (Kind, Traits)
//	package schedule  decodes and draws it at random                (Events)
//	package steer     sweeps it over the protocol states            (Sweep)
//
// The table of actions in docs/scenarios.md is generated: go test -update.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package fault
