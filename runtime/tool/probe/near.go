//go:build go1.27

package probe

import (
	"math"
	"math/bits"
	"strconv"
	"sync/atomic"
)

// A near miss is how close a run came to making a sometimes true, or an always or agree
// false. That takes a conjunction of conditions, which are evaluated from left to right until
// one is not met. The distance is the margin of that one, plus Conjunct for each one after it.
// Margins are logarithmic, so a distance improves only a few times.
//
// For an eventually the distance is the percentage of its time that was left when it was met.
const (
	Conjunct = 100
	NoMargin = 99 // of a condition that compares no numbers
)

// nearKey is the key of the slot that holds the near miss of a property.
const nearKey = 0x6e6561726d697373

// farthest is more than any distance. The slot holds what a distance lacks to it.
const farthest = 1 << 32

// NearName returns the name of a [NamedVisit] of the near misses of the
// annotation, or "" if it has none or only observes.
func (a *Annotation) NearName() string {
	if !a.Verb.hasNearMisses() || a.Observe {
		return ""
	}
	return "near(" + a.StateName() + ")"
}

func (v Verb) hasNearMisses() bool {
	return v.Asserts() || v == VerbSometimes
}

// AlwaysNear is [Always] for a condition that is at some distance from being false.
func AlwaysNear(id ID, distance uint64) {
	Always(id, distance != 0)
	if on {
		near(id, distance)
	}
}

// SometimesNear is [Sometimes] for a condition that is at some distance from being true.
func SometimesNear(id ID, distance uint64) {
	if raceEnabled {
		defer Hide()()
	}
	Sometimes(id, distance == 0)
	if on {
		near(id, distance)
		Until(id, nearKey, distance == 0)
	}
}

// MarginInt is the margin of a comparison that is not met: the bit length of the change that
// it would take. Equal is 1 if equal operands do not meet it, and else 0.
func MarginInt(a, b int64, equal uint64) uint64 { return margin(GapInt(a, b), equal) }

// MarginUint is [MarginInt] for unsigned operands.
func MarginUint(a, b, equal uint64) uint64 { return margin(GapUint(a, b), equal) }

// MarginFloat is [MarginInt] for floating-point operands, in units of 2⁻³².
func MarginFloat(a, b float64, equal uint64) uint64 {
	switch gap := math.Abs(a-b) * (1 << 32); {
	case gap != gap:
		return NoMargin
	case gap < 1<<63:
		return margin(uint64(gap), equal)
	}
	return 64
}

// margin is never 0, which would say that the comparison is met.
func margin(gap, equal uint64) uint64 {
	if gap != math.MaxUint64 {
		gap += equal
	}
	return uint64(bits.Len64(gap | 1))
}

// nearSlots has the slot of each property's near misses plus 1, or 0 before the first. A slot lasts for all runs.
var nearSlots [maxIDs]atomic.Uint32

// near notes a near miss. Few are closer than all before, so the others do not search for their slot.
func near(id ID, distance uint64) {
	slot := nearSlots[id].Load()
	if slot == 0 {
		nearSlots[id].Store(uint32(slots.find(id, nearKey) + 1))
	} else if farthest-distance < slots.value[slot-1].Load() {
		return
	}
	raise(id, nearKey, farthest-distance)
}

// reportNear reports the new record of a near miss. A hit is reported as such.
func reportNear(id ID, a *Annotation, ord uint64) {
	distance := farthest + 1 - ord
	if distance == 0 {
		return
	}
	if Tracing() {
		tracef("    ijon near %s: %d", a.Name, distance)
	}
	if !a.Observe && a.Verb != VerbEventually { // see Run.Ended
		visit(VisitNearMiss, id, 0, ord)
	}
}

func nearVisit(a *Annotation, ord uint64) NamedVisit {
	return NamedVisit{Name: a.NearName(), Value: strconv.FormatUint(farthest+1-ord, 10), Holds: true, Rank: ord}
}

// The keys of two instances of an agree annotation: its latest value and key, and the number
// of keys that were compared with their neighbors in other processes.
const (
	latestKey = nearKey + iota
	probesKey
)

// maxProbes bounds the room that the near misses of one annotation and process take in the table
// of all processes.
const maxProbes = 64

// nearAgreement notes how close an agree came to different values for one key: it has had
// a key again, or different values for keys that are integers and close.
func nearAgreement(id ID, by, value uint64, again bool) {
	if again {
		near(id, NoMargin)
	}
	i := insts.find(id, latestKey)
	if i < 0 || !isInteger(by) {
		return
	}
	before := swap(&insts.now[i], value)
	key := swap(&insts.action[i], by)
	if before != 0 && before != value && key != by {
		near(id, MarginUint(key, by, 0))
	}
	if !again && wanted.compare != nil && neighborDiffers(id, by, value) {
		near(id, 1)
	}
}

// neighborDiffers reports whether another process had another value for an adjacent key.
// Adjacent keys share an entry, apart from those that are checked.
func neighborDiffers(id ID, by, value uint64) bool {
	i := insts.find(id, probesKey)
	if i < 0 || insts.action[i].Add(1) > maxProbes {
		return false
	}
	below, above := wanted.compare(keyOf(id, nearKey^by), value), wanted.compare(keyOf(id, nearKey^(by+1)), value)
	return below != "" || above != ""
}

// isInteger reports whether the key of a clause by is an integer, which is small, and no hash.
func isInteger(by uint64) bool { return by>>48 == 0 }
