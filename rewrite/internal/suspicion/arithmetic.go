package suspicion

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"math"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file compiles the operators and conversions of numbers.

// An operation is an operator where it is written.
type operation struct {
	op   token.Token
	pos  token.Position
	text string // with its operands
}

// isBitwise reports whether the result depends on the width of the operands even if nothing overflows.
func (o operation) isBitwise() bool {
	return o.op == token.AND || o.op == token.OR || o.op == token.XOR || o.op == token.AND_NOT || o.isShift()
}

func (o operation) isShift() bool { return o.op == token.SHL || o.op == token.SHR }

func (o operation) divides() bool { return o.op == token.QUO || o.op == token.REM }

// numeric compiles a part of e that has to be a number for an operator.
func (c *compiler) numeric(e *annot.Expr, n ast.Expr, op string) operand {
	x := c.operand(e, n)
	if x.class != invalid && !x.class.isNumber() {
		return c.failAt(e.Position(n.Pos()), "other values have only == and !=", "%s needs numbers, and %s", op, x.describe())
	}
	return x
}

// computable is like numeric for the operand of arithmetic, whose width has to be known.
func (c *compiler) computable(e *annot.Expr, n ast.Expr, op token.Token) operand {
	x := c.numeric(e, n, op.String())
	if x.number.varies {
		return c.failAt(e.Position(n.Pos()), x.conversionHint(x.number.basic), "%s has several types in the program, so the width of %s is unknown", x.text, op)
	}
	return x
}

func (x operand) conversionHint(to types.BasicKind) string {
	return "convert it, as in " + types.Typ[to].Name() + "(" + x.text + ")"
}

// fold compiles an operation on constants. The expression calls them x and y.
func (c *compiler) fold(o operation, expression string, constants ...operand) operand {
	result, ok := evaluate(expression, constants...)
	if !ok {
		return c.failAt(o.pos, "it overflows, or does not suit the types of its operands", "Go refuses the constant %s", o.text)
	}
	return c.literal(o.pos, result.Type, result.Value)
}

// foldBinary is fold for two operands, which may be integers of different types.
func (c *compiler) foldBinary(o operation, x, y operand) operand {
	areTyped := !x.number.isUntyped() && !y.number.isUntyped()
	if areTyped && x.class == integer && y.class == integer && x.number.basic != y.number.basic && !o.isShift() {
		x, y = x.untyped(), y.untyped()
	}
	return c.fold(o, "x "+o.op.String()+" y", x, y)
}

// adapt gives a constant the type of the other operand, which is no constant.
func (c *compiler) adapt(pos token.Position, k, other operand) operand {
	basics := []types.BasicKind{other.number.basic}
	if other.number.isExact() {
		basics = []types.BasicKind{types.Int64, types.Uint64}
	}
	if converted, ok := k.as(basics...); ok {
		return converted
	}
	for _, wider := range []types.BasicKind{types.Int64, types.Uint64, types.Float64} {
		if _, fits := k.as(wider); fits && !other.number.isExact() {
			return c.failAt(pos, other.conversionHint(wider), "%s has the type %s, which cannot hold %s", other.text, other.number.name(), k.text)
		}
	}
	return c.failAt(pos, "write one that fits in 64 bits", "the constant %s does not suit %s", k.text, other.text)
}

// match prepares two numbers for a binary operator. At most one is a constant. The class of one is invalid after an error.
func (c *compiler) match(pos token.Position, x, y operand) (_, _ operand) {
	switch {
	case x.number.isUntyped():
		return c.adapt(pos, x, y), y
	case y.number.isUntyped():
		return x, c.adapt(pos, y, x)
	case x.class != y.class:
		return c.failAt(pos, "convert one of them, as in float64(X)", "%s, and %s", x.describe(), y.describe()), y
	}
	return x, y
}

// signed compiles +X, -X and ^X.
func (c *compiler) signed(e *annot.Expr, n *ast.UnaryExpr) operand {
	o, x := operation{n.Op, e.Position(n.Pos()), e.Part(n)}, c.computable(e, n.X, n.Op)
	switch {
	case x.class == invalid || n.Op == token.ADD:
		return x
	case x.constant != nil:
		return c.fold(o, n.Op.String()+"x", x)
	case n.Op == token.XOR && (x.class == float || x.number.isExact()):
		return c.lacksBits(o)
	case n.Op == token.XOR:
		return complement(x)
	case x.class == float: // 0 - x is not -0
		return number(x.number.basic, apply(probe.TermMul, x, numberConstant(x.number.basic, constant.MakeInt64(-1))))
	}
	negated := x
	negated.term = apply(probe.TermSub, numberConstant(types.Int64, constant.MakeInt64(0)), x)
	negated.term.Type = x.term.Type
	return negated
}

func complement(x operand) operand {
	return number(x.number.basic, apply(probe.TermXor, x, numberConstant(types.Uint64, constant.MakeUint64(math.MaxUint64))))
}

func (c *compiler) lacksBits(o operation) operand {
	return c.failAt(o.pos, "convert them, as in uint64(X)", "%s needs integers of one type", o.text)
}

// arithmetic compiles a binary operator whose result is a number.
func (c *compiler) arithmetic(e *annot.Expr, n *ast.BinaryExpr) operand {
	o := operation{n.Op, e.Position(n.Pos()), e.Part(n)}
	x, y := c.computable(e, n.X, n.Op), c.computable(e, n.Y, n.Op)
	mayBeZero := y.constant == nil && y.class == integer || y.constant != nil && constant.Sign(y.constant) == 0
	switch {
	case x.class == invalid || y.class == invalid:
		return operand{class: invalid}
	case o.divides() && mayBeZero:
		return c.failAt(e.Position(n.Y.Pos()), "divide by a constant other than 0, or multiply the other side", "%s may be a division by zero", o.text)
	case x.constant != nil && y.constant != nil:
		return c.foldBinary(o, x, y)
	case o.isShift():
		return c.shift(o, x, y)
	}
	x, y = c.match(o.pos, x, y)
	isMixed := x.number.isExact() || y.number.isExact() || x.number.basic != y.number.basic
	switch {
	case x.class == invalid || y.class == invalid:
		return operand{class: invalid}
	case x.class == float && (o.isBitwise() || o.op == token.REM), isMixed && o.isBitwise():
		return c.lacksBits(o)
	case x.class == float && isMixed:
		return number(types.Float64, apply(operations[o.op], x, y))
	case isMixed:
		return c.exact(o, x, y)
	case o.op == token.AND_NOT:
		return number(x.number.basic, apply(probe.TermAnd, x, complement(y)))
	}
	return number(x.number.basic, apply(operations[o.op], x, y))
}

// exact compiles arithmetic on integers of different types, which Go refuses. No type is theirs, so it does not wrap around.
func (c *compiler) exact(o operation, x, y operand) operand {
	bound := x.magnitude()
	switch o.op {
	case token.ADD, token.SUB:
		bound = constant.BinaryOp(bound, token.ADD, y.magnitude())
	case token.MUL:
		bound = constant.BinaryOp(bound, token.MUL, y.magnitude())
	}
	if constant.BitLen(bound) >= 128 {
		return c.failAt(o.pos, "convert its operands to one type, as in int64(X)", "%s mixes types, and may need more than 128 bits", o.text)
	}
	result := operand{term: apply(operations[o.op], x, y), class: integer, number: numberType{bound: bound}}
	result.term.Type = probe.TypeExact
	return result
}

// shift compiles << and >>.
func (c *compiler) shift(o operation, x, count operand) operand {
	if count.constant != nil {
		if converted, ok := count.as(types.Uint64); ok {
			count = converted
		}
	}
	switch {
	case x.number.isUntyped(): // Go would take the type from the context
		return c.failAt(o.pos, x.conversionHint(types.Uint64), "the constant %s in %s needs a type", x.text, o.text)
	case x.class == float || x.number.isExact():
		return c.lacksBits(o)
	case !count.number.isUnsigned():
		return c.failAt(o.pos, count.conversionHint(types.Uint), "the count of %s may be negative, or no integer", o.text)
	}
	return number(x.number.basic, apply(operations[o.op], x, count))
}

// conversion compiles a call of a predeclared type of numbers.
func (c *compiler) conversion(e *annot.Expr, n *ast.CallExpr, to types.BasicKind) operand {
	o, x := operation{pos: e.Position(n.Pos()), text: e.Part(n)}, c.numeric(e, n.Args[0], e.Part(n.Fun))
	switch {
	case x.class == invalid:
		return x
	case x.constant != nil:
		return c.fold(o, types.Typ[to].Name()+"(x)", x)
	case x.number.isExact() && classOf(to) == float:
		return c.failAt(o.pos, "convert each operand", "%s converts integers of different types", o.text)
	}
	return number(to, probe.Term{Op: probe.TermConvert, Args: []probe.Term{x.term}})
}

// convertsTo returns the type of number that a call converts to, or Invalid if it is no such conversion.
func convertsTo(e *annot.Expr, n *ast.CallExpr) types.BasicKind {
	if name, ok := types.Universe.Lookup(e.Part(n.Fun)).(*types.TypeName); ok && len(n.Args) == 1 {
		return expr.NumberOf(name.Type())
	}
	return types.Invalid
}
