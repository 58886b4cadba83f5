//go:build go1.27

// Package fault is the table of actions: all that a step of a scenario can do. An action is one row
// of [Actions], and these read it:
//
//	package scenario  parses and prints it, also for timelines      (Syntax)
//	package compiled    compiles it for the harness, which injects it (Kind, Traits)
//	package schedule  decodes it from bytes, as AFL++ writes them   (Events)
//	package generate  draws it, at a state or at a random time      (Search)
//
// The table of actions in docs/reference/scenarios.md is generated: go test -update.
//
// To add a fault, append a row to table.go, and write its kernel code: a kind in internal/simulator/abi, and
// its effect in internal/simulator/kernel. Then run go generate ./internal/simulator/abi and go test -update. Its event
// takes the next position, by which stored schedules select it; only inputs whose kind is beyond the
// last position, as AFL++ writes them, change their meaning. A fault that a correct system need not
// survive also needs a bit in cluster.Faults, outside the default. A fault of links reaches
// transports in memory through runtime/internal/clusters/player/carry.go.
package fault
