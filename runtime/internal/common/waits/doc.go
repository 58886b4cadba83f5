//go:build go1.27

// Package waits says which goroutines are stuck, and for whom they wait.
//
// Go reports a deadlock only if all goroutines sleep, and a server always has one that listens. The
// simulator knows the holder of each lock, and the likely partner at a channel or a WaitGroup. It gives the
// harness an [Examination] of a machine: when a cycle of waits for locks forms, before a fault ends the
// process, and when the harness asks. This package reads that, and follows the waits of some goroutines to
// the one that holds them up ([Chain]). Package player decides whether that fails the run.
// A harness of nodes asks in the same way, and also lists where all other goroutines wait ([Examination.Blocked]).
// After a failure, [Across] follows the waits of all servers through their connections.
//
// A long wait for a lock is a deadlock only in these cases:
//
//   - The holder has ended, or waits for something that can never happen.
//   - The waits form a cycle, through locks or through a channel or WaitGroup of the holder.
//   - The waiter is in a request whose client has gone, and waits at another place than where the holder took the
//     lock.
//
// In Go, one goroutine may unlock the mutex of another. So if a holder may have handed its lock over, a cycle fails a
// run only after a long wait.
package waits
