//go:build go1.27

package probe

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// A Term is an expression of a suspicion. It computes as Go does in its Type.
type Term struct {
	Op   TermOp
	Type TermType // of the result
	N    uint64   // see TermOp
	Args []Term
}

// A TermOp says what a term computes.
type TermOp uint8

// The operations. Those from TermAnd on have two operands. Those from TermEqual on compare two floats, two integers of
// any types, or two other values of one type.
const (
	TermConst   TermOp = iota // N
	TermNode                  // the node of the passage
	TermValue                 // its value at the index N
	TermKept                  // what the previous stage has kept at the index N
	TermInside                // a goroutine of the node Args[0] is in the function with the number N; see [Enter]
	TermNot                   // of a bool
	TermConvert               // a number to the Type
	TermAnd                   // of bools, or of the bits of integers
	TermOr                    // likewise
	TermXor
	TermShiftLeft  // by a count that is not negative
	TermShiftRight // likewise
	TermAdd
	TermSub
	TermMul
	TermQuo // of floats, or by a constant other than 0
	TermRem // by such a constant
	TermEqual
	TermDiffers
	TermLess
	TermAtMost
)

// TextValue returns what stands for a string in a suspicion, such as the name of a node or of an operation. It equals
// HashString(Hash, text).
func TextValue(text string) uint64 { return hashing.Text(Hash, text) }

// has reports whether the term or a part of it is one of some operations.
func (t Term) has(ops ...TermOp) bool {
	return slices.Contains(ops, t.Op) || slices.ContainsFunc(t.Args, func(arg Term) bool { return arg.has(ops...) })
}

// readsPassage reports whether the term needs more than constants and the values that an attempt has kept.
func (t Term) readsPassage() bool { return t.has(TermNode, TermValue, TermInside) }

// value evaluates a term for a passage, and the values that an attempt has kept. Of the type [TypeExact] it returns the
// lowest 64 bits.
func (t *Term) value(p *Passage, kept *[MaxKept]uint64) uint64 {
	switch t.Op {
	case TermConst:
		return t.N
	case TermNode:
		return p.Node
	case TermValue:
		return p.Values[t.N]
	case TermKept:
		return kept[t.N]
	case TermInside:
		return bitOf(matcher.callOf(t.Args[0].value(p, kept), t.N) >= 0)
	case TermNot:
		return t.Args[0].value(p, kept) ^ 1
	case TermConvert:
		return t.Type.convert(t.Args[0].Type, t.Args[0].value(p, kept))
	case TermEqual, TermDiffers, TermLess, TermAtMost:
		return bitOf(t.holds(p, kept))
	}
	if t.Type == TypeExact {
		return t.integer(p, kept).low
	}
	return t.Type.compute(t.Op, t.Args[0].value(p, kept), t.Args[1].value(p, kept))
}

// integer evaluates a term that is no float.
func (t *Term) integer(p *Passage, kept *[MaxKept]uint64) int128 {
	if t.Type == TypeExact {
		return t.Args[0].integer(p, kept).compute(t.Op, t.Args[1].integer(p, kept))
	}
	return extend(t.Type, t.value(p, kept))
}

func (t *Term) float(p *Passage, kept *[MaxKept]uint64) float64 {
	return math.Float64frombits(t.value(p, kept))
}

// holds evaluates a comparison.
func (t *Term) holds(p *Passage, kept *[MaxKept]uint64) bool {
	x, y := &t.Args[0], &t.Args[1]
	switch {
	case x.Type == TypeHash: // the nodes of all attempts are compared at each passage
		return compares(t.Op, x.value(p, kept), y.value(p, kept))
	case x.Type.IsFloat():
		return compares(t.Op, x.float(p, kept), y.float(p, kept))
	}
	return compares(t.Op, x.integer(p, kept).compare(y.integer(p, kept)), 0)
}

func compares[Number int | uint64 | float64](op TermOp, a, b Number) bool {
	switch op {
	case TermEqual:
		return a == b
	case TermDiffers:
		return a != b
	case TermLess:
		return a < b
	}
	return a <= b
}

// rank maps a number to one that is higher if the number is. It reports false for a NaN.
func (t *Term) rank(p *Passage, kept *[MaxKept]uint64) (_ uint64, ok bool) {
	switch {
	case t.Type.IsFloat():
		f := t.float(p, kept)
		return ordFloat(f), !math.IsNaN(f)
	case t.Type.IsSigned():
		return ordInt(t.integer(p, kept).nearestInt64()), true
	}
	return t.value(p, kept), true
}

// margin returns 0 if a condition is true, and otherwise how far it is from that; see [Conjunct].
func (t *Term) margin(p *Passage, kept *[MaxKept]uint64) uint64 {
	if t.value(p, kept) != 0 {
		return 0
	}
	if t.Op < TermEqual || t.Op == TermDiffers || t.Args[0].Type == TypeHash {
		return NoMargin
	}
	gap, isNear := t.gap(p, kept)
	if !isNear {
		return NoMargin
	}
	const exact = 32 // margins up to this, so that each step of a small count is progress
	if gap += bitOf(t.Op == TermLess); gap > exact {
		return exact + margin(gap-exact, 0)
	}
	return gap
}

// gap returns the distance between the operands of a comparison, rounded up. An integer may be a hash too, so a
// very large distance says nothing.
func (t *Term) gap(p *Passage, kept *[MaxKept]uint64) (_ uint64, isNear bool) {
	x, y := &t.Args[0], &t.Args[1]
	if x.Type.IsFloat() {
		gap := math.Ceil(math.Abs(x.float(p, kept) - y.float(p, kept)))
		return uint64(gap), gap < math.MaxInt64 && isInteger(uint64(gap))
	}
	gap := x.integer(p, kept).minus(y.integer(p, kept)).abs()
	return gap.low, gap.high == 0 && isInteger(gap.low)
}
