package suggest

import (
	"go/ast"
	"go/token"
	"go/types"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// smallBody is the most statements of a predicate: enough to lock, defer, read and return.
const smallBody = 4

// predicate notes a small function that returns a condition, such as isLeader.
func (f *facts) predicate(fn *ast.FuncDecl) {
	obj, ok := f.TypesInfo.Defs[fn.Name].(*types.Func)
	if !ok || len(fn.Body.List) > smallBody {
		return
	}
	if r := obj.Signature().Results(); r.Len() != 1 || !types.Identical(r.At(0).Type(), types.Typ[types.Bool]) {
		return
	}
	for _, s := range fn.Body.List {
		if ret, ok := s.(*ast.ReturnStmt); ok && !f.relates(ret) {
			f.tests[obj] = append(f.tests[obj], ret.Results...)
		}
	}
}

// relates reports whether a statement compares two variables. Such a predicate, like that a
// buffer is full, is about a quantity and names no state.
func (f *facts) relates(s ast.Stmt) bool {
	varies := func(e ast.Expr) bool { v := f.TypesInfo.Types[e]; return v.Value == nil && !v.IsNil() }
	for b := range gocode.Nodes[*ast.BinaryExpr](s) {
		if b.Op.Precedence() == token.EQL.Precedence() && varies(b.X) && varies(b.Y) {
			return true
		}
	}
	return false
}

// inspect visits the nodes of a condition, and of the predicates that it calls.
func (f *facts) inspect(cond ast.Expr, entered map[*types.Func]bool, visit func(ast.Node)) {
	for n := range ast.Preorder(cond) {
		visit(n)
		call, ok := n.(*ast.CallExpr)
		if !ok {
			continue
		}
		if callee := typeutil.StaticCallee(f.TypesInfo, call); callee != nil && !entered[callee] {
			entered[callee] = true
			for _, result := range f.tests[callee] {
				f.inspect(result, entered, visit)
			}
		}
	}
}

// isTable reports whether t holds functions, in one or more dimensions. An index into it
// decides as a switch does.
func isTable(t types.Type) bool {
	const dimensions = 3 // a type may contain itself
	for range dimensions {
		if t == nil {
			break
		}
		container, ok := t.Underlying().(interface{ Elem() types.Type })
		if !ok {
			break
		}
		t = container.Elem()
		if gocode.Is[*types.Signature](t) {
			return true
		}
	}
	return false
}
