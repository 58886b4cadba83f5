package kernel

import (
	abi "internal/runtime"
	"slices"
	_ "unsafe"
)

//go:linkname simStackHash runtime.simStackHash
func simStackHash() uint64

//go:linkname simDescribeCall runtime.simDescribeCall
func simDescribeCall(*abi.CallSite)

// onDiskCall is the function of abi.OpDiskCalls, for all machines of this process. It may be nil.
var onDiskCall func(call int, stack uint64)

// diskCall is called after a system call that has changed or synced the disk.
func (m *member) diskCall(call string) {
	if onDiskCall == nil || m.ending {
		return
	}
	if call == "sync" {
		call = "fsync"
	}
	onDiskCall(slices.Index(abi.DiskCalls[:], call), simStackHash())
}
