package edge

import (
	"go/ast"
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// implied reports whether a block that begins with these statements needs no
// counter: it runs straight into a statement whose every way on is counted,
// so that its own count is their sum:
//
//	for a { n := len(b); if n > 0 {c[1]++; } else {c[2]++} }
func implied(list []ast.Stmt, counted func(ast.Stmt) bool) bool {
	for _, s := range list {
		switch s := s.(type) {
		case *ast.IfStmt:
			return counted(s) && straight(s.Init) && straight(s.Cond)
		case *ast.SwitchStmt:
			return counted(s) && straight(s.Init) && straight(s.Tag) && straightCases(s.Body)
		case *ast.TypeSwitchStmt:
			return counted(s) && straight(s.Init) && straight(s.Assign)
		case *ast.AssignStmt, *ast.IncDecStmt, *ast.DeclStmt, *ast.EmptyStmt, *ast.ExprStmt:
			if !straight(s) {
				return false
			}
		default:
			return false
		}
	}
	return false
}

func straightCases(body *ast.BlockStmt) bool {
	return !slices.ContainsFunc(gocode.Cases(body), func(e ast.Expr) bool { return !straight(e) })
}

// straight reports whether control that reaches n also gets past it, but for a
// panic of the run time: n calls nothing and waits for nothing.
func straight(n ast.Node) bool {
	if n == nil {
		return true
	}
	leaves := false
	ast.Inspect(n, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.CallExpr:
			leaves = leaves || !returns(n.Fun)
		case *ast.UnaryExpr:
			leaves = leaves || n.Op == token.ARROW
		}
		return !leaves
	})
	return !leaves
}

// returns reports whether what looks like a call is a builtin function or a
// conversion, by its name.
func returns(fun ast.Expr) bool {
	switch fun := ast.Unparen(fun).(type) {
	case *ast.Ident:
		return slices.Contains(predeclared, fun.Name)
	case *ast.ArrayType, *ast.StarExpr, *ast.MapType, *ast.InterfaceType:
		return true
	}
	return false
}

var predeclared = []string{
	"append", "cap", "complex", "copy", "delete", "imag", "len", "make", "max", "min", "new", "real",
	"bool", "byte", "float32", "float64", "int", "int16", "int32", "int64", "int8", "rune", "string",
	"uint", "uint16", "uint32", "uint64", "uint8", "uintptr",
}

// escapes reports whether a loop may be left in another way than by its end or
// a break of its own: what follows it is then reached less often than it is.
func escapes(body *ast.BlockStmt, label string) bool {
	found := false
	ast.Inspect(body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.ReturnStmt:
			found = true
		case *ast.BranchStmt:
			found = found || n.Tok == token.GOTO || n.Label != nil && n.Label.Name != label
		case *ast.ExprStmt:
			found = found || annot.EndedBy([]ast.Stmt{n}) != "" // a panic
		}
		return !found
	})
	return found
}
