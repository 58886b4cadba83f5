package suggest

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/plural"
)

// switches suggests what functions distinguish, such as the type of a message: for each
// enumeration the function that distinguishes most.
func (f *facts) switches() (all []Suggestion) {
	for _, fn := range gocode.Funcs(f.Syntax...) {
		for s := range gocode.Nodes[*ast.SwitchStmt](fn.Body) {
			if s.Tag == nil || len(s.Body.List) < 3 {
				continue
			}
			t := f.TypesInfo.TypeOf(s.Tag)
			x := f.suggestion(fn.Pos())
			if constantsOf(t) < 3 || f.prints(fn) || !f.place(x, fn, s.Tag) {
				continue
			}
			x.Directives = []string{"group " + fn.Name.Name, "point " + lastName(s.Tag) + " = " + types.ExprString(s.Tag) + " ; bins enum"}
			x.Reason = fmt.Sprintf("%s distinguishes %s", fn.Name.Name, plural.Of(len(s.Body.List), "case"))
			x.score = specialWeight * len(s.Body.List)
			x.kind = t.String()
			all = append(all, *x)
		}
	}
	return bestOfKinds(all)
}

// place finds where the tag of a switch is known: when the function is entered, or after the
// statement that declares it.
func (f *facts) place(s *Suggestion, fn *ast.FuncDecl, tag ast.Expr) bool {
	if f.isParameter(fn, tag) {
		s.Place = "at " + annot.FuncName(fn) + " entry"
		return true
	}
	id, ok := tag.(*ast.Ident)
	if !ok {
		return false
	}
	declares := func(e ast.Expr) bool {
		v, ok := e.(*ast.Ident)
		return ok && f.TypesInfo.Defs[v] != nil && f.TypesInfo.Defs[v] == f.TypesInfo.Uses[id]
	}
	for a := range gocode.Nodes[*ast.AssignStmt](fn.Body) {
		if a.Tok == token.DEFINE && slices.ContainsFunc(a.Lhs, declares) {
			return f.after(s, fn, a)
		}
	}
	return false
}

// prints reports whether a function only makes a text.
func (f *facts) prints(fn *ast.FuncDecl) bool {
	r := fn.Type.Results
	return r != nil && len(r.List) == 1 && types.Identical(f.TypesInfo.TypeOf(r.List[0].Type), types.Typ[types.String])
}

// isParameter reports whether an expression belongs to a parameter.
func (f *facts) isParameter(fn *ast.FuncDecl, e ast.Expr) bool {
	for {
		switch x := ast.Unparen(e).(type) {
		case *ast.SelectorExpr:
			e = x.X
		case *ast.CallExpr:
			if len(x.Args) > 0 {
				return false
			}
			e = x.Fun
		case *ast.Ident:
			v, ok := f.TypesInfo.Uses[x].(*types.Var)
			return ok && fn.Type.Params.Pos() <= v.Pos() && v.Pos() < fn.Type.Params.End()
		default:
			return false
		}
	}
}

// lastName is the last name of an expression: Type of m.Type and of m.GetType().
func lastName(e ast.Expr) string {
	switch x := ast.Unparen(e).(type) {
	case *ast.SelectorExpr:
		return strings.TrimPrefix(x.Sel.Name, "Get")
	case *ast.CallExpr:
		return lastName(x.Fun)
	case *ast.Ident:
		return x.Name
	}
	return "value"
}
