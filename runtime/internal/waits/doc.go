//go:build go1.26

// Package waits says which goroutines are stuck, and for whom they wait.
//
// Go reports a deadlock only if all goroutines sleep, and a server always has one that listens. The
// simulator knows the holder of each lock, and the likely partner at a channel or a WaitGroup. It gives the
// harness an [Examination] of a machine: when a cycle of waits for locks forms, before a fault ends the
// process, and when the harness asks. This package reads that, and follows the waits of some goroutines to
// the one that holds them up ([Chain]). Package harness decides whether that fails the run.
// After a failure, [Across] follows the waits of all servers through their connections.
package waits
