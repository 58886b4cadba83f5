// Package locks finds the goroutines of a server that wait for a lock for ever.
//
// Go reports a deadlock only if all goroutines sleep, and a server always has one that listens.
// So a server's process can [Serve] the stacks of those that wait for a sync.Mutex or sync.RWMutex,
// on a port of its simulated machine. That costs nothing until the harness asks, after the faults. A
// goroutine that waits at the same place whenever the harness asks is taken to be deadlocked.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package locks
