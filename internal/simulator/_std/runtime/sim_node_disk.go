package runtime

import "unsafe"

// simNodeDisks is set from the first mount of a hosted run until its end. Package kernel then sees the system
// calls of all members, because a check may use the files of a node.
var simNodeDisks bool

//go:linkname simHasNodeDisks
func simHasNodeDisks() bool { return simNodeDisks }

//go:linkname simSetNodeDisks
func simSetNodeDisks(on bool) { simNodeDisks = on }

// simRunsIn reports whether the calling goroutine belongs to a group.
//
//go:linkname simRunsIn
func simRunsIn(group unsafe.Pointer) bool {
	return group != nil && simCurrent() == (*simGroup)(group)
}

// simSetMachine sets what simMachine returns in the group of the calling goroutine.
//
//go:linkname simSetMachine
func simSetMachine(machine unsafe.Pointer) { simCurrent().machine = machine }
