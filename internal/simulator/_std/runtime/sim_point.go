package runtime

import "internal/runtime/sys"

// SimPoint is a place in the user's code where a goroutine could be preempted.
// Package preempt writes the calls.
func SimPoint() {
	simVisit(sys.GetCallerPC(), false)
	simPoint()
}

// SimPoints is as many such places as are in a lot of code. It stands where a change is
// tested, so that goroutines lose their turn there rather than elsewhere.
func SimPoints() {
	simVisit(sys.GetCallerPC(), true)
	for range 64 {
		simPoint()
	}
}
