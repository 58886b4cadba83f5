package determine

import (
	"go/ast"
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A search runs an input without a timeline, and a replay runs it with one. Both have to be the same run, although
// logging may call a function that ranges over a map. So code that only logs draws its numbers aside.

// quiet handles a statement that a sidecar may have made quiet.
func (e *editor) quiet(s ast.Stmt) {
	if slices.Contains(e.Quiet, s) {
		e.Insert(e.offset(s.Pos()), e.sharedPlace()+".BeginAside(); ")
		e.InsertFirst(e.offset(s.End()), "; "+e.sharedPlace()+".EndAside()")
	}
}

// ifTracing handles the two ways to guard logging:
//
//	if ijon.Tracing() { … }
//	if !ijon.Tracing() { return }; …
func (e *editor) ifTracing(s *ast.IfStmt) {
	switch {
	case s.Else != nil:
	case e.needsTracing(s.Cond) && !mayLeave(s.Body):
		e.InsertFirst(e.offset(s.Body.Lbrace)+1, e.sharedPlace()+".BeginAside(); ")
		e.Insert(e.offset(s.Body.Rbrace), "; "+e.sharedPlace()+".EndAside()")
	case e.returnsUnlessTracing(s):
		e.Insert(e.offset(s.End()), "; "+e.sharedPlace()+".BeginAside(); defer "+e.sharedPlace()+".EndAside()")
	}
}

// needsTracing reports whether a condition is false in every run without a timeline.
func (e *editor) needsTracing(cond ast.Expr) bool {
	cond = ast.Unparen(cond)
	if both, ok := cond.(*ast.BinaryExpr); ok && both.Op == token.LAND {
		return e.needsTracing(both.X) || e.needsTracing(both.Y)
	}
	return e.calls(cond, module.Runtime+".Tracing")
}

func (e *editor) returnsUnlessTracing(s *ast.IfStmt) bool {
	not, ok := s.Cond.(*ast.UnaryExpr)
	if !ok || !e.needsTracing(not.X) || len(s.Body.List) != 1 {
		return false
	}
	exit, ok := s.Body.List[0].(*ast.ReturnStmt)
	isAtTop := gocode.EnclosingFunc(e.parents) == e.parents[len(e.parents)-2]
	return ok && len(exit.Results) == 0 && isAtTop
}

// mayLeave reports whether a block may be left before its end.
func mayLeave(block *ast.BlockStmt) (may bool) {
	ast.PreorderStack(block, nil, func(n ast.Node, parents []ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.ReturnStmt:
			may = true
		case *ast.BranchStmt:
			may = may || n.Label != nil || !slices.ContainsFunc(parents, isLoop)
		}
		return !may
	})
	return may
}

func isLoop(n ast.Node) bool {
	switch n.(type) {
	case *ast.ForStmt, *ast.RangeStmt:
		return true
	}
	return false
}
