//go:build unix

package testhost

import (
	"runtime"
	"slices"

	"golang.org/x/sys/unix"
)

// HasFSGSBASE reports whether Linux offers the instructions of amd64 that the simulation of C needs. The flag in
// /proc/cpuinfo is not enough, because a virtual machine may show it although its kernel has not enabled them.
func HasFSGSBASE() bool {
	const hwcap2, fsgsbase = 26, 2
	entries, err := unix.Auxv()
	isOffered := slices.ContainsFunc(entries, func(e [2]uintptr) bool { return e[0] == hwcap2 && e[1]&fsgsbase != 0 })
	return err == nil && isOffered && runtime.GOARCH == "amd64"
}
