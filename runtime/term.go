//go:build go1.27

package ijon

import "github.com/ijongo/ijongo/runtime/internal/common/hashing"

// A Term is an expression of a suspicion. All values are 64 bits: an integer, 0 or 1 for a bool, and otherwise a hash.
type Term struct {
	Op     TermOp
	Signed bool   // the operands are compared or divided as signed integers
	N      uint64 // see TermOp
	Args   []Term
}

// A TermOp says what a term computes.
type TermOp uint8

// The operations. Those from TermAnd on have two operands.
const (
	TermConst  TermOp = iota // N
	TermNode                 // the node of the passage
	TermValue                // its value at the index N
	TermKept                 // what the previous stage has kept at the index N
	TermInside               // a goroutine of the node Args[0] is in the function with the number N; see [Enter]
	TermNot
	TermAnd
	TermOr
	TermAdd
	TermSub
	TermMul
	TermQuo // by a constant other than 0
	TermRem // likewise
	TermEqual
	TermDiffers
	TermLess
	TermAtMost
)

// TextValue returns what stands for a string in a suspicion, such as the name of a node or of an operation. It equals
// HashString(Hash, text).
func TextValue(text string) uint64 { return hashing.Text(Hash, text) }

// value evaluates a term for a passage, and the values that an attempt has kept.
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
	}
	return t.apply(t.Args[0].value(p, kept), t.Args[1].value(p, kept))
}

func (t *Term) apply(a, b uint64) uint64 {
	switch t.Op {
	case TermAnd:
		return a & b
	case TermOr:
		return a | b
	case TermAdd:
		return a + b
	case TermSub:
		return a - b
	case TermMul:
		return a * b
	case TermEqual:
		return bitOf(a == b)
	case TermDiffers:
		return bitOf(a != b)
	case TermLess:
		return bitOf(t.ordered(a) < t.ordered(b))
	case TermAtMost:
		return bitOf(t.ordered(a) <= t.ordered(b))
	}
	quotient := a / b
	if t.Signed {
		quotient = uint64(int64(a) / int64(b))
	}
	if t.Op == TermRem {
		return a - quotient*b
	}
	return quotient
}

// ordered maps an operand to a number that compares as unsigned.
func (t *Term) ordered(v uint64) uint64 {
	if t.Signed {
		return ordInt(int64(v))
	}
	return v
}

// margin returns 0 if a condition is true, and otherwise how far it is from that; see [Conjunct].
func (t *Term) margin(p *Passage, kept *[MaxKept]uint64) uint64 {
	if t.Op < TermEqual {
		return (t.value(p, kept) ^ 1) * NoMargin
	}
	a, b := t.Args[0].value(p, kept), t.Args[1].value(p, kept)
	if t.apply(a, b) != 0 {
		return 0
	}
	gap := GapUint(t.ordered(a), t.ordered(b))
	if t.Op == TermDiffers || !isInteger(gap) { // two hashes are never close
		return NoMargin
	}
	const exact = 32 // margins up to this, so that each step of a small count is progress
	if gap += bitOf(t.Op == TermLess); gap > exact {
		return exact + margin(gap-exact, 0)
	}
	return gap
}
