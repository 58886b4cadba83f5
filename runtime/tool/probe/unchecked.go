//go:build go1.27

package probe

import "sync/atomic"

// unchecked says why a check may have missed a violation in the current run, or is nil.
var unchecked atomic.Pointer[string]

// leaveUnchecked notes that a bound on memory has made a check forget, so that the run is not decided. The reason ends
// with what to change.
func leaveUnchecked(why string) {
	if world != nil && world.Unchecked != nil { // the engine of a simulated cluster is another process
		world.Unchecked(why)
	} else {
		unchecked.CompareAndSwap(nil, &why)
	}
}

// Unchecked returns why a check may have missed a violation in the run, and what to change. Such a run is not decided.
// It returns "" if no check has forgotten anything.
func (Run) Unchecked() string {
	if why := unchecked.Load(); why != nil {
		return *why
	}
	return ""
}
