//go:build go1.27

package probe

import (
	"reflect"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// Hash is the hash of the empty tuple. Hash several values by nesting:
// HashString(HashUint(Hash, term), name).
const Hash uint64 = 0x9E3779B97F4A7C15

// HashUint folds an integer of any size into h.
func HashUint(h, v uint64) uint64 { return hashNumber(h, reflect.Uint, v, v) }

// HashInt folds a signed integer into h.
func HashInt(h uint64, v int64) uint64 { return hashNumber(h, reflect.Int, uint64(v), v) }

// HashBool folds a boolean into h.
func HashBool(h uint64, v bool) uint64 { return hashNumber(h, reflect.Bool, bitOf(v), v) }

// HashFloat folds a floating-point number into h; -0 and 0 are one value, and
// so are all NaNs.
func HashFloat(h uint64, v float64) uint64 {
	return hashNumber(h, reflect.Float64, hashing.FloatBits(v), v)
}

// hashNumber folds the bits of v into h, and remembers v if somebody may want its text.
func hashNumber[T any](h uint64, kind reflect.Kind, bits uint64, v T) uint64 {
	out := fold(h, bits)
	if trail.on {
		leave(h, out, kind, bits)
	}
	if noting {
		note(h, out, v)
	}
	return out
}

// HashString folds a string into h.
func HashString(h uint64, s string) uint64 {
	out := hashing.Text(h, s)
	if trail.on {
		leaveString(h, out, s)
	}
	if noting {
		note(h, out, s)
	}
	return out
}

func fold(h, v uint64) uint64 { return hashing.Fold(h, v) }

func mix(x uint64) uint64 { return hashing.Mix(x) }
