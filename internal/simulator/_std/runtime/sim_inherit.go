package runtime

import (
	simabi "internal/runtime"
	"internal/stringslite"
	"unsafe"
)

// A seed is for one process, not for those that get a copy of its environment. So the program sees
// IJONGO_USED beside IJONGO_SEED, with the same value, and a process that gets both is an ordinary
// one. That holds however the copy travels: in arguments, a script or a file.
const (
	simSeedPrefix = simabi.EnvSeed + "="
	simUsedPrefix = simabi.EnvUsed + "="
)

// simInherited reports whether a seed is that of an ancestor.
func simInherited(seed string) bool {
	for i := argc + 1; argv_index(argv, i) != nil; i++ {
		if used, ok := stringslite.CutPrefix(gostringnocopy(argv_index(argv, i)), simUsedPrefix); ok && used == seed {
			return true
		}
	}
	return false
}

// simSeedVariables returns both variables for a seed. They are outside the heap, so that the
// length of the seed moves no object.
func simSeedVariables(seed string) (variables [2]string) {
	for i, prefix := range [...]string{simSeedPrefix, simUsedPrefix} {
		size := len(prefix) + len(seed)
		b := unsafe.Slice((*byte)(persistentalloc(uintptr(size), 1, &memstats.other_sys)), size)
		copy(b[copy(b, prefix):], seed)
		variables[i] = unsafe.String(&b[0], size)
	}
	return variables
}

// simUseSeed renames IJONGO_SEED where Linux has put it. C code passes that environment to its
// children, and /proc/self/environ shows it.
func simUseSeed(variable string) {
	name := (*[len(simSeedPrefix)]byte)(unsafe.Pointer(unsafe.StringData(variable)))
	copy(name[:], simUsedPrefix)
}
