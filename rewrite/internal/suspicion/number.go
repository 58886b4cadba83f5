package suspicion

import (
	"go/constant"
	"go/token"
	"go/types"
	"math"

	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file has the types of numbers, and lets go/types compute with constants.

// termTypes has the types of numbers that a stage tells apart; see [expr.NumberOf].
var termTypes = map[types.BasicKind]probe.TermType{
	types.Int8: probe.TypeInt8, types.Int16: probe.TypeInt16, types.Int32: probe.TypeInt32, types.Int64: probe.TypeInt64,
	types.Uint8: probe.TypeUint8, types.Uint16: probe.TypeUint16, types.Uint32: probe.TypeUint32, types.Uint64: probe.TypeUint64,
	types.Float32: probe.TypeFloat32, types.Float64: probe.TypeFloat64,
}

// A numberType is what a compiler knows of the type of a number.
type numberType struct {
	basic  types.BasicKind // a key of termTypes, or that of an untyped constant; Invalid if there is a bound
	varies bool            // the value has several widths in the program, and basic is the widest
	bound  constant.Value  // on the magnitude of the exact result of integers of different types; otherwise nil
}

func (t numberType) isUntyped() bool { return types.Typ[t.basic].Info()&types.IsUntyped != 0 }

func (t numberType) isUnsigned() bool { return types.Typ[t.basic].Info()&types.IsUnsigned != 0 }

func (t numberType) isExact() bool { return t.bound != nil }

func (t numberType) name() string { return types.Typ[t.basic].Name() }

// number returns an operand that computes a term in a type.
func number(basic types.BasicKind, term probe.Term) operand {
	term.Type = termTypes[basic]
	return operand{term: term, class: classOf(basic), number: numberType{basic: basic}}
}

func classOf(basic types.BasicKind) class {
	if types.Typ[basic].Info()&types.IsFloat != 0 {
		return float
	}
	return integer
}

// numberConstant returns the operand of a constant. If that is untyped, it has no term yet.
func numberConstant(basic types.BasicKind, v constant.Value) operand {
	x := number(basic, probe.Term{Op: probe.TermConst})
	if x.constant = v; x.class == float {
		f, _ := constant.Float64Val(v)
		x.term.N = probe.FloatValue(f)
	} else {
		x.term.N, _ = expr.Bits(v)
	}
	return x
}

// evaluate returns the result of an expression of Go in which x and y are constant numbers. It reports false if Go
// refuses the expression.
func evaluate(expression string, constants ...operand) (_ types.TypeAndValue, ok bool) {
	pkg := types.NewPackage("stage", "stage")
	for i, k := range constants {
		pkg.Scope().Insert(types.NewConst(token.NoPos, pkg, "xy"[i:i+1], types.Typ[k.number.basic], k.constant))
	}
	result, err := types.Eval(token.NewFileSet(), pkg, token.NoPos, expression)
	return result, err == nil
}

// as converts a constant to the first of some types that can hold it.
func (x operand) as(basics ...types.BasicKind) (_ operand, ok bool) {
	for _, basic := range basics {
		if result, ok := evaluate(types.Typ[basic].Name()+"(x)", x); ok {
			converted := numberConstant(basic, result.Value)
			converted.text = x.text
			return converted, true
		}
	}
	return operand{}, false
}

// untyped returns an integer constant without its type.
func (x operand) untyped() operand {
	x.number.basic = types.UntypedInt
	return x
}

// magnitude returns a bound on the absolute value of an integer.
func (x operand) magnitude() constant.Value {
	switch {
	case x.number.isExact():
		return x.number.bound
	case x.constant != nil && constant.Sign(x.constant) < 0:
		return constant.UnaryOp(token.SUB, x.constant, 0)
	case x.constant != nil:
		return x.constant
	}
	bits := 8 * types.SizesFor("gc", "amd64").Sizeof(types.Typ[x.number.basic])
	if x.number.isUnsigned() {
		return constant.MakeUint64(math.MaxUint64 >> (64 - bits))
	}
	return constant.MakeUint64(1 << (bits - 1))
}
