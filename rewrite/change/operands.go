package change

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// operands lists expressions that tell apart the cases which old and new parts
// distinguish. What only one of them has comes first. Whoever uses them knows the types,
// and leaves out what makes no sense.
//
//	x < y            x < y, x == y
//	min(x, y)        x < y, x == y
//	ok && !done      ok, done
//	f(a.b)           a.b, if only one version has it
func operands(old, now []Part) (list []string) {
	was, is := collect(old), collect(now)
	for _, e := range slices.Concat(differ(was.cases, is.cases), differ(was.leaves, is.leaves), is.cases) {
		list = ordered.Add(list, e)
	}
	return list
}

// differ is what only one of two lists has.
func differ(a, b []string) []string {
	return ordered.Filter(slices.Concat(a, b), func(e string) bool { return !slices.Contains(a, e) || !slices.Contains(b, e) })
}

// found is what parts depend on.
type found struct {
	cases  []string // conditions, and orders of two numbers
	leaves []string // variables and fields
}

func collect(parts []Part) *found {
	f := new(found)
	for _, p := range parts {
		if p.Condition {
			f.condition(p.Node.(ast.Expr))
		}
		ast.Inspect(p.Node, f.visit)
	}
	return f
}

// condition adds the conditions of which a boolean consists.
func (f *found) condition(e ast.Expr) {
	switch e := ast.Unparen(e).(type) {
	case *ast.BinaryExpr:
		if e.Op == token.LAND || e.Op == token.LOR {
			f.condition(e.X)
			f.condition(e.Y)
		}
	case *ast.UnaryExpr:
		f.condition(e.X)
	default:
		f.cases = ordered.Add(f.cases, types.ExprString(e))
	}
}

func (f *found) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.FuncLit:
		return false
	case *ast.BinaryExpr:
		switch n.Op {
		case token.LSS, token.LEQ, token.GTR, token.GEQ, token.EQL, token.NEQ:
			f.order(n.X, n.Y)
		}
	case *ast.AssignStmt:
		if n.Tok == token.ASSIGN && len(n.Lhs) == len(n.Rhs) {
			for i := range n.Lhs {
				f.order(n.Lhs[i], n.Rhs[i])
			}
		}
	case *ast.CallExpr:
		if id, ok := n.Fun.(*ast.Ident); ok && (id.Name == "min" || id.Name == "max") {
			for _, arg := range n.Args[1:] {
				f.order(n.Args[0], arg)
			}
		}
		for _, arg := range n.Args {
			ast.Inspect(arg, f.visit)
		}
		if method, ok := n.Fun.(*ast.SelectorExpr); ok {
			ast.Inspect(method.X, f.visit)
		}
		return false
	case *ast.SelectorExpr:
		f.leaves = ordered.Add(f.leaves, types.ExprString(n))
		return false
	case *ast.Ident:
		f.leaves = ordered.Add(f.leaves, n.Name)
	}
	return true
}

// order adds in which order two values are.
func (f *found) order(x, y ast.Expr) {
	l, r := types.ExprString(x), types.ExprString(y)
	f.cases = ordered.Add(ordered.Add(f.cases, l+" < "+r), l+" == "+r)
}
