//go:build linux

package kernel

import "encoding/binary"

// archFiles are the files of /proc that are simulated only on this architecture. As it has no CPUID
// instruction, golang.org/x/sys/cpu reads auxv whenever a program starts.
var archFiles = []pseudoFile{{name: "/proc/self/auxv", generate: auxv}}

// auxv has only the features of the host's processor. Other entries are addresses, which differ in each process.
func auxv(*Kernel) string {
	const hwcap, hwcap2, entry = 16, 26, 16
	var kept []byte
	for rest := []byte(readFile("/proc/self/auxv")); len(rest) >= entry; rest = rest[entry:] {
		if tag := binary.LittleEndian.Uint64(rest); tag == hwcap || tag == hwcap2 || tag == 0 {
			kept = append(kept, rest[:entry]...)
		}
	}
	return string(kept)
}
