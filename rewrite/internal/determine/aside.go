package determine

import (
	"go/ast"
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A search runs an input without recording a timeline, and a replay records one, so only the replay runs the code
// that logs. That code may draw random numbers, for example by ranging over a map, which would change the rest of
// the run. This file puts it between calls of BeginAside and EndAside, where its draws do not affect the run.

// setAsideIfQuiet sets a statement aside if a "quiet" line of a sidecar makes it run only for a timeline.
func (e *editor) setAsideIfQuiet(s ast.Stmt) {
	if slices.Contains(e.Quiet, s) {
		e.Insert(e.offset(s.Pos()), e.sharedPlace()+".BeginAside(); ")
		e.InsertFirst(e.offset(s.End()), "; "+e.sharedPlace()+".EndAside()")
	}
}

// setAsideIfTracing handles the two ways to guard logging:
//
//	if ijon.Tracing() { … }
//	if !ijon.Tracing() { return }; …
func (e *editor) setAsideIfTracing(s *ast.IfStmt) {
	if s.Else != nil {
		return
	}
	switch {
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

// returnsUnlessTracing reports whether s is "if !ijon.Tracing() { return }", directly in the body of a function.
func (e *editor) returnsUnlessTracing(s *ast.IfStmt) bool {
	not, ok := s.Cond.(*ast.UnaryExpr)
	if !ok || !e.needsTracing(not.X) || len(s.Body.List) != 1 {
		return false
	}
	exit, ok := s.Body.List[0].(*ast.ReturnStmt)
	isAtTop := gocode.EnclosingFunc(e.parents) == e.grandparent() // the parent is the function's body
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
			may = may || n.Label != nil || !slices.ContainsFunc(parents, gocode.IsLoop)
		}
		return !may
	})
	return may
}
