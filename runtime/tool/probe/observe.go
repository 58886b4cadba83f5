//go:build go1.27

package probe

import (
	"math"
	"math/bits"
	"unsafe"
)

// MaxInt favors runs in which v is large. Here and in the similar functions, each key
// has its own slot.
func MaxInt(id ID, by uint64, v int64) {
	if on {
		raise(id, by, ordInt(v))
	}
}

// MaxUint favors runs in which v is large.
func MaxUint(id ID, by uint64, v uint64) {
	if on {
		raise(id, by, v)
	}
}

// MaxFloat favors runs in which v is large. NaN never wins.
func MaxFloat(id ID, by uint64, v float64) {
	if on && v == v {
		raise(id, by, ordFloat(v))
	}
}

// MinInt favors runs in which v is small.
func MinInt(id ID, by uint64, v int64) {
	if on {
		raise(id, by, ^ordInt(v))
	}
}

// MinUint favors runs in which v is small.
func MinUint(id ID, by uint64, v uint64) {
	if on {
		raise(id, by, ^v)
	}
}

// MinFloat favors runs in which v is small. NaN never wins.
func MinFloat(id ID, by uint64, v float64) {
	if on && v == v {
		raise(id, by, ^ordFloat(v))
	}
}

// DistInt favors runs in which a and b are close.
func DistInt(id ID, by uint64, a, b int64) {
	if on {
		Compared(id, uint64(a), uint64(b))
		raise(id, by, ^GapInt(a, b))
	}
}

// DistUint favors runs in which a and b are close.
func DistUint(id ID, by uint64, a, b uint64) {
	if on {
		Compared(id, a, b)
		raise(id, by, ^GapUint(a, b))
	}
}

// DistFloat favors runs in which a and b are close. NaN never wins.
func DistFloat(id ID, by uint64, a, b float64) {
	if d := math.Abs(a - b); on && d == d {
		Compared(id, math.Float64bits(a), math.Float64bits(b))
		raise(id, by, ^ordFloat(d))
	}
}

// Cmp favors runs in which few bits of a and b differ.
func Cmp(id ID, by uint64, a, b uint64) {
	if on {
		Compared(id, a, b)
		raise(id, by, uint64(64-bits.OnesCount64(a^b)))
	}
}

// StrDist favors runs in which a and b share a long prefix.
func StrDist(id ID, by uint64, a, b string) {
	if !on {
		return
	}
	comparedStrings(id, a, b)
	n := 0
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	raise(id, by, uint64(n))
}

// StrDistBytes is StrDist for byte slices.
func StrDistBytes(id ID, by uint64, a, b []byte) {
	// The bytes do not change before StrDist returns, so that they need no copy.
	StrDist(id, by, *(*string)(unsafe.Pointer(&a)), *(*string)(unsafe.Pointer(&b)))
}

// Bits favors runs in which v has many leading zero bits.
func Bits(id ID, by uint64, v uint64) {
	if on {
		raise(id, by, uint64(bits.LeadingZeros64(v)))
	}
}

// Set reports the current state as a hash, built from [Hash] with the Hash functions.
// Each new hash is progress. The value holds until the next Set, and forms a pair with
// the value of each other set at the same event.
func Set(id ID, hash uint64) {
	if on {
		visit(VisitValue, id, 0, hash)
		reach(id, false)
		hold(id, inContext(hash))
	}
}

// SetTuple is like [Set] for the hash of several values. A tuple is already a cross,
// so it forms no pairs.
func SetTuple(id ID, hash uint64) {
	if on {
		visit(VisitValue, id, 0, hash)
		reach(id, false)
		situation(id, inContext(hash))
	}
}

// SetBy is like [SetTuple] with separate values for each key.
func SetBy(id ID, by, hash uint64) {
	if on {
		touch(id, keyed(hash, by))
		visit(VisitValue, id, by, hash)
	}
}

// Inc reports a state and counts its occurrences.
func Inc(id ID, hash uint64) {
	if on {
		count(id, inContext(hash))
		visit(VisitValue, id, 0, hash)
	}
}

// IncBy is like [Inc] with separate values for each key.
func IncBy(id ID, by, hash uint64) {
	if on {
		count(id, keyed(hash, by))
		visit(VisitValue, id, by, hash)
	}
}

// keyed makes the situations of each key their own.
func keyed(hash, by uint64) uint64 {
	out := mix(hash ^ mix(by))
	if noting {
		noteKey(hash, out, by)
	}
	return out
}

// Until retires the slot of an annotation if ok is true: better values no longer
// guide.
func Until(id ID, by uint64, ok bool) {
	if on && ok {
		retire(id, by)
	}
	if on && wants(VisitRecord) {
		visitRecord(id, by)
	}
}

// Cover hits a named coverage bin.
func Cover(id ID) {
	if raceEnabled {
		defer Hide()()
	}
	if counting {
		happened(id)
	}
}

// Sometimes reports a condition that must be true at least once in a campaign.
func Sometimes(id ID, ok bool) {
	if raceEnabled {
		defer Hide()()
	}
	if counting {
		evaluated(id, ok)
	}
}

// Maybe reports a condition that must be true and must be false, each at least
// once in a campaign.
func Maybe(id ID, ok bool) {
	if counting {
		decided(id, ok)
	}
}

// Reachable reports a place that must be reached in a campaign.
func Reachable(id ID) { Cover(id) }

// Unreachable reports a place that must never be reached: it fails the run,
// as Always does with a false condition.
func Unreachable(id ID) {
	Cover(id)
	a := describe(id)
	fail(&Violation{Oracle: "unreachable " + a.Name, Pos: a.Pos})
}

// SometimesGap is Sometimes for a comparison. The gap is how far the operands are
// from making it true; 0 when they do.
func SometimesGap(id ID, ok bool, gap uint64) {
	Sometimes(id, ok)
	if on {
		raise(id, 0, ^gap)
		if wants(VisitNearMiss) && !ok {
			near(id, margin(gap, 0))
		}
	}
}

// GapInt is the absolute difference of two operands, for SometimesGap.
func GapInt(a, b int64) uint64 { return GapUint(ordInt(a), ordInt(b)) }

// GapUint is GapInt for unsigned operands.
func GapUint(a, b uint64) uint64 { return max(a, b) - min(a, b) }

// Always reports a condition that must hold. If it is false, Always records the
// violation for the worker and panics.
func Always(id ID, ok bool) {
	if !ok {
		alwaysFailed(id)
	} else if counting {
		wasTrue(id, VisitTrue)
	}
}

func alwaysFailed(id ID) {
	if counting {
		decided(id, false)
	}
	a := describe(id)
	fail(&Violation{Oracle: "always " + a.Name, Pos: a.Pos, Detail: takeShown()})
}

// ordInt maps the order of int64 to that of uint64.
func ordInt(v int64) uint64 { return uint64(v) ^ 1<<63 }

// ordFloat maps the order of float64 without NaN to that of uint64; -0 and 0 are equal.
func ordFloat(v float64) uint64 {
	b := math.Float64bits(v + 0) // -0 + 0 is 0
	if b>>63 != 0 {
		return ^b
	}
	return b | 1<<63
}
