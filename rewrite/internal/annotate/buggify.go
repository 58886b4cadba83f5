package annotate

import (
	"go/ast"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// planDecision plans a buggify that decides an if statement. The condition is still evaluated,
// and the site is asked only if it could change the outcome:
//
//	if ijongo_bool(full) || fires {
//	if ijongo_bool(cached) && !fires {
func (rg *Registry) planDecision(f *load.File, at expr.Spot, from origin, d *annot.Directive) annot.Errors {
	if f.Cgo != nil {
		return annot.Errors{annot.ErrorAt(d.Pos, "assign a variable", "buggify decides no condition in a file that uses cgo")}
	}
	stmt := decided(f, at, d)
	if stmt == nil {
		return annot.Errors{annot.ErrorAt(d.Pos, "put it above an if, or after the { of one", "no if statement follows")}
	}
	at.Pos = stmt.Cond.Pos()
	text, errs := expr.Statement(rg.Program, at, from, d, 0, false)
	if len(errs) > 0 {
		return errs
	}
	operator := ") && !"
	if d.Unusual.Outcome {
		operator = ") || "
	}
	f.InsertFirst(f.Tok.Offset(stmt.Cond.Pos()), f.Pkg.Use("bool")+"(")
	f.Insert(f.Tok.Offset(stmt.Cond.End()), operator+expr.Fires(f.Pkg.Package, text))
	return nil
}

// decided returns the if statement that opens on the line of a directive, or else the one that
// is the next statement, or nil.
func decided(f *load.File, at expr.Spot, d *annot.Directive) *ast.IfStmt {
	if d.At == annot.AtExit {
		return nil
	}
	pos, inline := at.Pos, d.Pos.Filename == f.Name && d.At == annot.AtNone
	if inline {
		pos = f.Tok.Pos(d.Pos.Offset)
	}
	var next ast.Stmt
	for n := range ast.Preorder(at.In) { // inner lists come later
		if n.Pos() > pos || pos >= n.End() {
			continue
		}
		if s, ok := n.(*ast.IfStmt); ok && inline && at.Pos == s.Body.Lbrace+1 && f.Tok.PositionFor(at.Pos, false).Line == d.Pos.Line {
			return s
		}
		list := annot.Statements(n)
		for i := len(list) - 1; i >= 0 && list[i].End() > pos; i-- {
			if next = nil; list[i].Pos() >= pos {
				next = list[i]
			}
		}
	}
	s, _ := next.(*ast.IfStmt)
	return s
}
