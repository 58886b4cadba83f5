package suggest

import (
	"go/ast"
	"go/types"

	"golang.org/x/tools/go/types/typeutil"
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
		if ret, ok := s.(*ast.ReturnStmt); ok {
			f.tests[obj] = append(f.tests[obj], ret.Results...)
		}
	}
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
		if _, ok := t.Underlying().(*types.Signature); ok {
			return true
		}
	}
	return false
}
