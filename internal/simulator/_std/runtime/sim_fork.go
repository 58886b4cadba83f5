package runtime

import _ "unsafe"

// A simForkState is what package syscall keeps for a goroutine that starts a process. That can be
// preempted meanwhile, and the others must notice nothing.
type simForkState struct {
	forking  bool          // its calls are real, also those that the child makes in our memory
	prologue *[][7]uintptr // the calls that confine the child: a number and six arguments each
}

//go:linkname simForkOf
//go:nosplit
func simForkOf() *simForkState { return &getg().simFork }
