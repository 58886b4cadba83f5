package runtime

import _ "unsafe"

// Caches, loggers and rate limiters save a few nanoseconds by linking to the runtime's own clock functions.
// These functions have the names to which they link, and read the same clock as package time.

//go:linkname simLinkedNanotime runtime.nanotime
func simLinkedNanotime() int64 {
	if now, ok := simEarlyTime(); ok {
		return now
	}
	return simNano()
}

//go:linkname simLinkedNanotime1 runtime.nanotime1
func simLinkedNanotime1() int64 { return simLinkedNanotime() }

//go:linkname simLinkedNow time.now
func simLinkedNow() (sec int64, nsec int32, mono int64) {
	sec, nsec, mono = simWall()
	if mono == 0 { // simWall gives a node no monotonic reading
		mono = sec*1e9 + int64(nsec)
	}
	return sec, nsec, mono
}

//go:linkname simLinkedWalltime runtime.walltime
func simLinkedWalltime() (sec int64, nsec int32) {
	sec, nsec, _ = simWall()
	return sec, nsec
}
