//go:build go1.27

package probe

import (
	"cmp"
	"math"
	"math/bits"
)

// An int128 holds the values of all integer types, so that it can compare them and compute with them.
type int128 struct {
	high int64
	low  uint64
}

// extend returns the integer that has some bits in a type.
func extend(t TermType, v uint64) int128 {
	if t.IsSigned() {
		return int128{int64(v) >> 63, v}
	}
	return int128{0, v}
}

func (a int128) compare(b int128) int {
	if a.high != b.high {
		return cmp.Compare(a.high, b.high)
	}
	return cmp.Compare(a.low, b.low)
}

func (a int128) minus(b int128) int128 {
	low, borrow := bits.Sub64(a.low, b.low, 0)
	return int128{a.high - b.high - int64(borrow), low}
}

func (a int128) negated() int128 { return int128{}.minus(a) }

func (a int128) abs() int128 {
	if a.high < 0 {
		return a.negated()
	}
	return a
}

func (a int128) times(b int128) int128 {
	high, low := bits.Mul64(a.low, b.low)
	return int128{int64(high) + a.high*int64(b.low) + int64(a.low)*b.high, low}
}

// over rounds towards zero. The divisor is an int64 or a uint64, and is not 0.
func (a int128) over(b int128) int128 {
	dividend, divisor := a.abs(), b.abs().low
	high, rest := bits.Div64(0, uint64(dividend.high), divisor)
	low, _ := bits.Div64(rest, dividend.low, divisor)
	quotient := int128{int64(high), low}
	if (a.high < 0) != (b.high < 0) {
		return quotient.negated()
	}
	return quotient
}

// compute returns the result of one of the operators + - * / %.
func (a int128) compute(op TermOp, b int128) int128 {
	switch op {
	case TermAdd:
		return a.minus(b.negated())
	case TermSub:
		return a.minus(b)
	case TermMul:
		return a.times(b)
	case TermQuo:
		return a.over(b)
	case TermRem:
		return a.minus(a.over(b).times(b))
	}
	panic("ijon: a term has an operator that its type lacks")
}

// nearestInt64 returns the value, or the limit of int64 that it exceeds.
func (a int128) nearestInt64() int64 {
	switch {
	case a == extend(TypeInt64, a.low):
		return int64(a.low)
	case a.high < 0:
		return math.MinInt64
	}
	return math.MaxInt64
}
