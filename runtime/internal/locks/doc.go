// Package locks says which goroutines wait for a sync.Mutex or sync.RWMutex, and for whom.
//
// Go reports a deadlock only if all goroutines sleep, and a server always has one that listens. The
// simulator knows the holder of each lock, and sends the harness an [Examination] of a machine: when a
// cycle of waits forms, before a fault ends the process, and when the harness asks. This package reads
// that, and puts it into words. Package harness decides whether it fails the run.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package locks
