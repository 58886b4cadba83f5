package suspicion

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	ijon "github.com/ijongo/ijongo/runtime"
)

// A class is all that matters of a type.
type class int

const (
	invalid  class = iota // an error has been reported
	signed                // an integer
	unsigned              // an integer; constants that are not negative have this class
	boolean
	text
	hash // of any other value
	node
)

var classes = map[expr.Kind]class{expr.Int: signed, expr.Uint: unsigned, expr.Bool: boolean, expr.String: text, expr.Other: hash}

func (c class) isInteger() bool { return c == signed || c == unsigned }

// An operand is a compiled expression.
type operand struct {
	term     ijon.Term
	class    class
	typ      string         // of a hash
	constant constant.Value // or nil
	text     string         // as written
}

// describe says what an operand is: "term is an integer".
func (x operand) describe() string {
	nouns := map[class]string{signed: "an integer", unsigned: "an integer", boolean: "a bool", text: "a string", node: "a node", hash: "of type " + x.typ}
	return x.text + " is " + nouns[x.class]
}

// apply returns the term of an operation with two operands.
func apply(op ijon.TermOp, x, y operand) ijon.Term {
	return ijon.Term{Op: op, Signed: x.class == signed || y.class == signed, Args: []ijon.Term{x.term, y.term}}
}

// operand compiles a part of e that has to be a value.
func (c *compiler) operand(e *annot.Expr, n ast.Expr) operand {
	x := c.expression(e, n)
	if x.class == node {
		return c.failAt(e.Position(n.Pos()), "a node stands after on, where different names are different nodes", "%s is a node, and no value", x.text)
	}
	return x
}

// node compiles a part of e that has to be a node, or a string with the name of one.
func (c *compiler) node(e *annot.Expr, n ast.Expr) operand {
	x := c.expression(e, n)
	if x.class != invalid && x.class != node && x.class != text {
		return c.failAt(e.Position(n.Pos()), "give the node a name of its own", "%s, and no node", x.describe())
	}
	return x
}

// condition compiles a part of e that has to be a bool.
func (c *compiler) condition(e *annot.Expr, n ast.Expr) operand {
	x := c.operand(e, n)
	if x.class != invalid && x.class != boolean {
		return c.failAt(e.Position(n.Pos()), "write a comparison", "%s, and no condition", x.describe())
	}
	return x
}

// integer compiles a part of e that has to be an integer.
func (c *compiler) integer(e *annot.Expr, n ast.Expr, op token.Token) operand {
	x := c.operand(e, n)
	if x.class != invalid && !x.class.isInteger() {
		return c.failAt(e.Position(n.Pos()), "other values have only == and !=", "%s needs integers, and %s", op, x.describe())
	}
	return x
}

func (c *compiler) expression(e *annot.Expr, n ast.Expr) (x operand) {
	pos := e.Position(n.Pos())
	switch n := ast.Unparen(n).(type) {
	case *ast.BasicLit:
		x = c.literal(pos, constant.MakeFromLiteral(n.Value, n.Kind, 0))
	case *ast.Ident:
		x = c.identifier(pos, n.Name)
	case *ast.SelectorExpr:
		x = c.selector(pos, n)
	case *ast.UnaryExpr:
		x = c.unary(e, n)
	case *ast.BinaryExpr:
		x = c.binary(e, n)
	case *ast.CallExpr:
		x = c.call(e, n)
	default:
		x = c.unsupported(e, n)
	}
	x.text = e.Part(n)
	return x
}

func (c *compiler) unsupported(e *annot.Expr, n ast.Expr) operand {
	const hint = "it has names, constants, comparisons, + - * / % && || ! and inside(FUNC); compute anything else in the annotation"
	return c.failAt(e.Position(n.Pos()), hint, "a stage cannot evaluate %s", e.Part(n))
}

func (c *compiler) literal(pos token.Position, v constant.Value) operand {
	bits, ok := expr.Bits(v)
	x := operand{term: ijon.Term{Op: ijon.TermConst, N: bits}, constant: v}
	switch {
	case !ok:
		return c.failAt(pos, "a stage compares integers, bools and strings", "the constant %s is no integer of 64 bits", v)
	case v.Kind() == constant.Bool:
		x.class = boolean
	case v.Kind() == constant.String:
		x.class = text
	case constant.Sign(v) < 0:
		x.class, x.constant = signed, constant.ToInt(v)
	default:
		x.class, x.constant = unsigned, constant.ToInt(v)
	}
	return x
}

func (c *compiler) identifier(pos token.Position, id string) operand {
	if n := c.find(id); n != nil {
		if n.stage.Forbidden && n.stage != c.stage {
			return c.failAt(pos, "name it in an earlier stage without !, or use another name", "%s is first named in !%s, which must not happen", id, n.stage.Text)
		}
		return c.use(n)
	}
	if k := c.constant(id, append([]Place{*c.place}, c.Places...)...); k != nil {
		return c.literal(pos, k.Val())
	}
	if id == "nil" {
		return c.failAt(pos, "let the annotation have a bool, such as p != nil", "a stage cannot compare with nil")
	}
	return c.failAt(pos, c.spellingHint(id)+"a name gets its value as an argument, as in PLACE("+id+"), or its node after on", "no stage so far has named %s", id)
}

func (c *compiler) selector(pos token.Position, n *ast.SelectorExpr) operand {
	if k := c.qualified(types.ExprString(n.X), n.Sel.Name); k != nil {
		return c.literal(pos, k.Val())
	}
	return c.failAt(pos, "make it a value of the annotation: a stage sees no variables, no fields, and only the packages that its places import",
		"%s is no constant that the seq can see", types.ExprString(n))
}

func (c *compiler) unary(e *annot.Expr, n *ast.UnaryExpr) operand {
	switch n.Op {
	case token.NOT:
		x := c.condition(e, n.X)
		return operand{term: ijon.Term{Op: ijon.TermNot, Args: []ijon.Term{x.term}}, class: x.class}
	case token.SUB:
		x := c.integer(e, n.X, n.Op)
		switch {
		case x.class == invalid:
			return x
		case x.constant != nil:
			return c.literal(e.Position(n.Pos()), constant.UnaryOp(n.Op, x.constant, 0))
		}
		return operand{term: apply(ijon.TermSub, operand{class: signed}, x), class: signed}
	}
	return c.unsupported(e, n)
}

var operations = map[token.Token]ijon.TermOp{
	token.LAND: ijon.TermAnd, token.LOR: ijon.TermOr,
	token.ADD: ijon.TermAdd, token.SUB: ijon.TermSub, token.MUL: ijon.TermMul, token.QUO: ijon.TermQuo, token.REM: ijon.TermRem,
	token.EQL: ijon.TermEqual, token.NEQ: ijon.TermDiffers,
	token.LSS: ijon.TermLess, token.LEQ: ijon.TermAtMost,
	token.GTR: ijon.TermLess, token.GEQ: ijon.TermAtMost, // with swapped operands
}

func (c *compiler) binary(e *annot.Expr, n *ast.BinaryExpr) operand {
	switch pos := e.Position(n.OpPos); n.Op {
	case token.LAND, token.LOR:
		return operand{term: apply(operations[n.Op], c.condition(e, n.X), c.condition(e, n.Y)), class: boolean}
	case token.EQL, token.NEQ:
		return c.compare(pos, n.Op, c.operand(e, n.X), c.operand(e, n.Y))
	case token.LSS, token.LEQ, token.GTR, token.GEQ:
		return c.compare(pos, n.Op, c.integer(e, n.X, n.Op), c.integer(e, n.Y, n.Op))
	}
	return c.arithmetic(e, n)
}

func (c *compiler) compare(pos token.Position, op token.Token, x, y operand) operand {
	isNegativeFor := func(x, y operand) bool {
		return x.constant != nil && x.class == signed && y.constant == nil && y.class == unsigned
	}
	switch areIntegers := x.class.isInteger() && y.class.isInteger(); {
	case x.class == invalid || y.class == invalid:
		return operand{class: invalid}
	case !areIntegers && (x.class != y.class || x.typ != y.typ):
		return c.failAt(pos, "compare values of one type", "%s, and %s", x.describe(), y.describe())
	case isNegativeFor(x, y) || isNegativeFor(y, x):
		return c.failAt(pos, "convert the value in its annotation", "%s %s %s compares an unsigned value with a negative one", x.text, op, y.text)
	case op == token.GTR || op == token.GEQ:
		x, y = y, x
	}
	return operand{term: apply(operations[op], x, y), class: boolean}
}

func (c *compiler) arithmetic(e *annot.Expr, n *ast.BinaryExpr) operand {
	x, y := c.integer(e, n.X, n.Op), c.integer(e, n.Y, n.Op)
	op, isKnown := operations[n.Op]
	switch {
	case x.class == invalid || y.class == invalid:
		return operand{class: invalid}
	case (n.Op == token.QUO || n.Op == token.REM) && (y.constant == nil || y.term.N == 0):
		return c.failAt(e.Position(n.Y.Pos()), "divide by a constant other than 0, or multiply the other side", "%s may be a division by zero", e.Part(n))
	case x.constant != nil && y.constant != nil:
		return c.literal(e.Position(n.Pos()), fold(n.Op, x, y))
	case !isKnown:
		return c.unsupported(e, n)
	}
	result := operand{term: apply(op, x, y), class: unsigned}
	if result.term.Signed {
		result.class = signed
	}
	return result
}

// fold computes with two integer constants.
func fold(op token.Token, x, y operand) constant.Value {
	switch op {
	case token.SHL, token.SHR:
		return constant.Shift(x.constant, op, uint(min(y.term.N, 64))) // a longer shift does not fit either
	case token.QUO:
		op = token.QUO_ASSIGN // package constant then divides as integers do
	}
	return constant.BinaryOp(x.constant, op, y.constant)
}

// call compiles inside(FUNC) and inside(FUNC, NODE).
func (c *compiler) call(e *annot.Expr, n *ast.CallExpr) operand {
	if e.Part(n.Fun) != "inside" {
		return c.unsupported(e, n)
	}
	on := passingNode
	switch len(n.Args) {
	case 1:
	case 2:
		on = c.node(e, n.Args[1])
	default:
		return c.failAt(e.Position(n.Pos()), "write inside(FUNC) or inside(FUNC, NODE)", "inside takes a function, and perhaps a node")
	}
	number, errs := c.Function(e.Part(n.Args[0]), e.Position(n.Args[0].Pos()))
	c.errs = append(c.errs, errs...)
	return operand{term: ijon.Term{Op: ijon.TermInside, N: uint64(number), Args: []ijon.Term{on.term}}, class: boolean}
}
