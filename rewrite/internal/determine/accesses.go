package determine

import (
	"go/ast"

	"github.com/ijongo/ijongo/rewrite/internal/access"
)

// The simulator can stop the goroutines of nodes at locks and channels. This file marks the accesses, at which it can
// stop them too. The marks are in the caller, so a goroutine holds no lock of the standard library there, and a call
// that Linux makes in one piece stays in one piece.

// markAccess marks the visited node if it is an access. The mark comes after the calls in its arguments:
//
//	n.Load()               ijongo_pAtomic(n.Load)()
//	n.Store(next())        n.Store(ijongo_pAtomic(next()))
//	defer n.Store(0)       defer n.Store(0); defer ijongo_pAtomic(0)
func (e *editor) markAccess(n ast.Node) {
	if _, isGo := n.(*ast.GoStmt); isGo {
		e.InsertFirst(e.offset(statementOf(n, e.parents).Pos()), e.marker(access.Go)+"(0); ")
	}
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return
	}
	kind := access.Of(e.Info, e.Types, call)
	if kind == access.None {
		return
	}
	switch parent := e.parent().(type) {
	case *ast.GoStmt:
	case *ast.DeferStmt:
		e.InsertFirst(e.offset(parent.End()), "; defer "+e.marker(kind)+"(0)")
	default:
		if arg := e.lastWithCall(call.Args); arg != nil {
			e.wrapOperand(arg, e.marker(kind))
			return
		}
		e.Insert(e.offset(call.Fun.Pos()), e.marker(kind)+"(")
		e.Insert(e.offset(call.Lparen), ")")
	}
}

// marker returns a function that calls the function of package seeded for an access, and returns its argument.
func (e *editor) marker(kind access.Kind) string {
	e.generic = true
	return e.declare(string(kind), "func NAME[T interface{}](x T) T { ijongo_seeded."+string(kind)+"(); return x }")
}

// markRepeat marks a loop of the harness, so that the runtime tells its calls of the code under test apart.
func (e *editor) markRepeat(n ast.Node) {
	switch loop := n.(type) {
	case *ast.ForStmt:
		e.Insert(e.offset(loop.Body.Lbrace+1), e.sharedPlace()+".Repeat();")
	case *ast.RangeStmt:
		e.Insert(e.offset(loop.Body.Lbrace+1), e.sharedPlace()+".Repeat();")
	}
}
