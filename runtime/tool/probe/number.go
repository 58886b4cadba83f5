//go:build go1.27

package probe

import "math"

// A TermType says what the 64 bits of a [Term] mean.
type TermType uint8

// The types. A narrow integer is extended to 64 bits as Go converts it, and every float has the bits of a float64.
const (
	TypeHash TermType = iota // of a string, a node or any other value that is only equal or different
	TypeBool
	TypeInt8
	TypeInt16
	TypeInt32
	TypeInt64
	TypeUint8
	TypeUint16
	TypeUint32
	TypeUint64
	TypeFloat32
	TypeFloat64

	// TypeExact is that of arithmetic on integers of different types. It never wraps around, because the rewriter
	// refuses what might not fit in an [int128].
	TypeExact
)

// IsSigned reports whether the type is an integer that may be negative.
func (t TermType) IsSigned() bool { return TypeInt8 <= t && t <= TypeInt64 || t == TypeExact }

// IsFloat reports whether the type is a float32 or a float64.
func (t TermType) IsFloat() bool { return t == TypeFloat32 || t == TypeFloat64 }

// FloatValue returns what stands for a float in a suspicion.
func FloatValue(f float64) uint64 { return math.Float64bits(f) }

// wrap converts an integer to the type, which is no float.
func (t TermType) wrap(v uint64) uint64 {
	switch t {
	case TypeInt8:
		return uint64(int8(v))
	case TypeInt16:
		return uint64(int16(v))
	case TypeInt32:
		return uint64(int32(v))
	case TypeUint8:
		return uint64(uint8(v))
	case TypeUint16:
		return uint64(uint16(v))
	case TypeUint32:
		return uint64(uint32(v))
	}
	return v
}

// convert converts a number of another type.
func (t TermType) convert(from TermType, v uint64) uint64 {
	switch {
	case from.IsFloat():
		return convertTo(t, math.Float64frombits(v))
	case from.IsSigned():
		return convertTo(t, int64(v))
	}
	return convertTo(t, v)
}

func convertTo[Number int64 | uint64 | float64](t TermType, v Number) uint64 {
	switch {
	case t == TypeFloat32:
		return FloatValue(float64(float32(v)))
	case t == TypeFloat64:
		return FloatValue(float64(v))
	case t.IsSigned():
		return t.wrap(uint64(int64(v)))
	}
	return t.wrap(uint64(v))
}

// compute returns the result of an operator for operands of the type. Only the count of a shift has another type.
func (t TermType) compute(op TermOp, a, b uint64) uint64 {
	switch {
	case t.IsFloat(): // a float64 is so precise that rounding twice gives the right float32
		return convertTo(t, arithmetic(op, math.Float64frombits(a), math.Float64frombits(b)))
	case t.IsSigned():
		return t.wrap(uint64(integerResult(op, int64(a), int64(b))))
	}
	return t.wrap(integerResult(op, a, b))
}

func integerResult[Integer int64 | uint64](op TermOp, a, b Integer) Integer {
	switch op {
	case TermAnd:
		return a & b
	case TermOr:
		return a | b
	case TermXor:
		return a ^ b
	case TermShiftLeft:
		return a << uint64(b)
	case TermShiftRight:
		return a >> uint64(b)
	case TermRem:
		return a % b
	}
	return arithmetic(op, a, b)
}

func arithmetic[Number int64 | uint64 | float64](op TermOp, a, b Number) Number {
	switch op {
	case TermAdd:
		return a + b
	case TermSub:
		return a - b
	case TermMul:
		return a * b
	case TermQuo:
		return a / b
	}
	panic("ijon: a term has an operator that its type lacks")
}
