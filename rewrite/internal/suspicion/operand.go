package suspicion

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A class is all that matters of a type.
type class int

const (
	invalid class = iota // an error has been reported
	integer
	float
	boolean
	text
	hash // of any other value
	node
)

func (c class) isNumber() bool { return c == integer || c == float }

// An operand is a compiled expression.
type operand struct {
	term     probe.Term
	class    class
	number   numberType     // of an integer or a float
	typ      string         // of a hash
	constant constant.Value // or nil
	text     string         // as written
}

// valueOperand returns the operand of the value of a place at an index.
func valueOperand(v expr.Value, index int) operand {
	term := probe.Term{Op: probe.TermValue, N: uint64(index)}
	x := operand{term: term, class: hash, typ: v.Type}
	switch {
	case v.Number != types.Invalid:
		x = number(v.Number, term)
	case v.Kind == expr.Int:
		x = number(types.Int64, term)
		x.number.varies = true
	case v.Kind == expr.Uint:
		x = number(types.Uint64, term)
		x.number.varies = true
	case v.Kind == expr.Bool:
		x = truth(term)
	case v.Kind == expr.String:
		x.class = text
	}
	x.text = v.Text
	return x
}

// truth returns the operand of a term that is a bool.
func truth(term probe.Term) operand {
	term.Type = probe.TypeBool
	return operand{term: term, class: boolean}
}

// describe says what an operand is: "term is an integer".
func (x operand) describe() string {
	nouns := map[class]string{integer: "an integer", float: "a float", boolean: "a bool", text: "a string", node: "a node", hash: "of type " + x.typ}
	return x.text + " is " + nouns[x.class]
}

// apply returns the term of an operation with two operands. Its type is yet to be set.
func apply(op probe.TermOp, x, y operand) probe.Term {
	return probe.Term{Op: op, Args: []probe.Term{x.term, y.term}}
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

func (c *compiler) expression(e *annot.Expr, n ast.Expr) (x operand) {
	pos := e.Position(n.Pos())
	switch n := ast.Unparen(n).(type) {
	case *ast.BasicLit:
		x = c.literal(pos, types.Typ[literalTypes[n.Kind]], constant.MakeFromLiteral(n.Value, n.Kind, 0))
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
	const hint = "it has names, constants, operators, conversions such as int64(X), and inside(FUNC); compute anything else in the annotation"
	return c.failAt(e.Position(n.Pos()), hint, "a stage cannot evaluate %s", e.Part(n))
}

var literalTypes = map[token.Token]types.BasicKind{
	token.INT: types.UntypedInt, token.CHAR: types.UntypedRune, token.FLOAT: types.UntypedFloat,
	token.IMAG: types.UntypedComplex, token.STRING: types.UntypedString,
}

// literal returns the operand of a constant.
func (c *compiler) literal(pos token.Position, t types.Type, v constant.Value) operand {
	switch v.Kind() {
	case constant.Bool, constant.String:
		bits, _ := expr.Bits(v)
		x := operand{term: probe.Term{Op: probe.TermConst, N: bits}, class: text}
		if v.Kind() == constant.Bool {
			x = truth(x.term)
		}
		x.constant = v
		return x
	case constant.Int, constant.Float:
		if basic, ok := t.(*types.Basic); ok && basic.Info()&types.IsUntyped != 0 && basic.Info()&types.IsComplex == 0 {
			return numberConstant(basic.Kind(), v)
		}
		if basic := expr.NumberOf(t); basic != types.Invalid {
			return numberConstant(basic, v)
		}
	}
	return c.failAt(pos, "a stage compares integers, floats, bools and strings", "a stage cannot use the constant %s", v)
}

func (c *compiler) identifier(pos token.Position, id string) operand {
	if n := c.find(id); n != nil {
		if n.stage.Forbidden && n.stage != c.stage {
			return c.failAt(pos, "name it in an earlier stage without !, or use another name", "%s is first named in !%s, which must not happen", id, n.stage.Text)
		}
		return c.use(n)
	}
	if k := c.constant(id, append([]Place{*c.place}, c.Places...)...); k != nil {
		return c.literal(pos, k.Type(), k.Val())
	}
	if id == "nil" {
		return c.failAt(pos, "let the annotation have a bool, such as p != nil", "a stage cannot compare with nil")
	}
	return c.failAt(pos, c.spellingHint(id)+"a name gets its value as an argument, as in PLACE("+id+"), or its node after on", "no stage so far has named %s", id)
}

func (c *compiler) selector(pos token.Position, n *ast.SelectorExpr) operand {
	if k := c.qualified(types.ExprString(n.X), n.Sel.Name); k != nil {
		return c.literal(pos, k.Type(), k.Val())
	}
	return c.failAt(pos, "make it a value of the annotation: a stage sees no variables, no fields, and only the packages that its places import",
		"%s is no constant that the seq can see", types.ExprString(n))
}

func (c *compiler) unary(e *annot.Expr, n *ast.UnaryExpr) operand {
	switch n.Op {
	case token.NOT:
		x := c.condition(e, n.X)
		if x.class == invalid {
			return x
		}
		return truth(probe.Term{Op: probe.TermNot, Args: []probe.Term{x.term}})
	case token.ADD, token.SUB, token.XOR:
		return c.signed(e, n)
	}
	return c.unsupported(e, n)
}

var operations = map[token.Token]probe.TermOp{
	token.LAND: probe.TermAnd, token.LOR: probe.TermOr,
	token.AND: probe.TermAnd, token.OR: probe.TermOr, token.XOR: probe.TermXor, token.SHL: probe.TermShiftLeft, token.SHR: probe.TermShiftRight,
	token.ADD: probe.TermAdd, token.SUB: probe.TermSub, token.MUL: probe.TermMul, token.QUO: probe.TermQuo, token.REM: probe.TermRem,
	token.EQL: probe.TermEqual, token.NEQ: probe.TermDiffers,
	token.LSS: probe.TermLess, token.LEQ: probe.TermAtMost,
	token.GTR: probe.TermLess, token.GEQ: probe.TermAtMost, // with swapped operands
}

func (c *compiler) binary(e *annot.Expr, n *ast.BinaryExpr) operand {
	switch pos := e.Position(n.OpPos); n.Op {
	case token.LAND, token.LOR:
		return truth(apply(operations[n.Op], c.condition(e, n.X), c.condition(e, n.Y)))
	case token.EQL, token.NEQ:
		return c.compare(pos, n.Op, c.operand(e, n.X), c.operand(e, n.Y))
	case token.LSS, token.LEQ, token.GTR, token.GEQ:
		return c.compare(pos, n.Op, c.numeric(e, n.X, n.Op.String()), c.numeric(e, n.Y, n.Op.String()))
	}
	return c.arithmetic(e, n)
}

func (c *compiler) compare(pos token.Position, op token.Token, x, y operand) operand {
	switch areNumbers := x.class.isNumber() && y.class.isNumber(); {
	case x.class == invalid || y.class == invalid:
	case !areNumbers && (x.class != y.class || x.typ != y.typ):
		return c.failAt(pos, "compare values of one type", "%s, and %s", x.describe(), y.describe())
	case !areNumbers:
	case x.constant != nil && y.constant != nil:
		return c.foldBinary(operation{op, pos, x.text + " " + op.String() + " " + y.text}, x, y)
	case x.constant != nil && x.class == integer && y.class == integer: // out of range, it would decide the result alone
		x = c.adapt(pos, x, y)
	case y.constant != nil && x.class == integer && y.class == integer:
		y = c.adapt(pos, y, x)
	default:
		x, y = c.match(pos, x, y)
	}
	if x.class == invalid || y.class == invalid {
		return operand{class: invalid}
	}
	if op == token.GTR || op == token.GEQ {
		x, y = y, x
	}
	return truth(apply(operations[op], x, y))
}

// call compiles a conversion, inside(FUNC) and inside(FUNC, NODE).
func (c *compiler) call(e *annot.Expr, n *ast.CallExpr) operand {
	if to := convertsTo(e, n); to != types.Invalid {
		return c.conversion(e, n, to)
	}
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
	function, errs := c.Function(e.Part(n.Args[0]), e.Position(n.Args[0].Pos()))
	c.errs = append(c.errs, errs...)
	return truth(probe.Term{Op: probe.TermInside, N: uint64(function), Args: []probe.Term{on.term}})
}
