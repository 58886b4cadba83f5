//go:build linux

package kernel

import (
	"encoding/binary"
	"os"
	"testing"
)

func TestAuxvHasOnlyFeatures(t *testing.T) {
	const end, hwcap, hwcap2 = 0, 16, 26
	parse := func(b []byte) map[uint64]uint64 {
		entries := map[uint64]uint64{}
		for ; len(b) > 0; b = b[16:] {
			entries[binary.LittleEndian.Uint64(b)] = binary.LittleEndian.Uint64(b[8:])
		}
		return entries
	}
	host := parse(must[[]byte](t)(os.ReadFile("/proc/self/auxv")))
	leaks := bothTrees(t, func(t *testing.T, k *Kernel) {
		check(t, "entries", parse([]byte(contents(k, "/proc/self/auxv"))), map[uint64]uint64{end: 0, hwcap: host[hwcap], hwcap2: host[hwcap2]})
	})
	check(t, "leaks", leaks, "[]")
}
