package sync

import _ "unsafe"

// simPoint lets another goroutine run now and then, if the process is simulated.
//
//go:linkname simPoint runtime.simPoint
func simPoint()

// simNodePoint is simPoint for the places at which only the goroutines of nodes are preempted.
//
//go:linkname simNodePoint runtime.simNodePoint
func simNodePoint()

// simLocks notes that the goroutine comes to a lock, which ends a gap.
//
//go:linkname simLocks runtime.simLocks
//go:noescape
func simLocks(lock any)

// simUnlocks notes that the goroutine releases a lock, which it may take again.
//
//go:linkname simUnlocks runtime.simUnlocks
//go:noescape
func simUnlocks(lock any)

// simHolds notes that the goroutine has taken a lock.
//
//go:linkname simHolds runtime.simHolds
//go:noescape
func simHolds(lock any, shared bool)

// simReleases notes that a lock is no longer held.
//
//go:linkname simReleases runtime.simReleases
//go:noescape
func simReleases(lock any, shared bool)

// simAdds notes who changes the counter of the WaitGroup with a semaphore.
//
//go:linkname simAdds runtime.simAdds
//go:noescape
func simAdds(semaphore *uint32, delta int)
