package rewrite

import (
	"go/ast"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
)

// planDecision plans a buggify that decides an if statement. The condition is still evaluated,
// and the site is asked only if it could change the outcome:
//
//	if ijongo_bool(full) || fires {
//	if ijongo_bool(cached) && !fires {
func (prog *program) planDecision(f *file, at expr.Spot, from origin, d *annot.Directive) annot.Errors {
	if f.cgo != nil {
		return annot.Errors{annot.ErrorAt(d.Pos, "assign a variable", "buggify decides no condition in a file that uses cgo")}
	}
	stmt := f.decided(at, d)
	if stmt == nil {
		return annot.Errors{annot.ErrorAt(d.Pos, "put it above an if, or after the { of one", "no if statement follows")}
	}
	at.Pos = stmt.Cond.Pos()
	text, errs := expr.Statement(prog.Program, at, from, d, 0, false)
	if len(errs) > 0 {
		return errs
	}
	operator := ") && !"
	if d.Unusual.Outcome {
		operator = ") || "
	}
	f.InsertFirst(f.tok.Offset(stmt.Cond.Pos()), f.pkg.Use("bool")+"(")
	f.Insert(f.tok.Offset(stmt.Cond.End()), operator+expr.Fires(f.pkg.Package, text))
	return nil
}

// decided returns the if statement that opens on the line of a directive, or else the one that
// is the next statement, or nil.
func (f *file) decided(at expr.Spot, d *annot.Directive) *ast.IfStmt {
	if d.At == annot.AtExit {
		return nil
	}
	pos, inline := at.Pos, d.Pos.Filename == f.name && d.At == annot.AtNone
	if inline {
		pos = f.tok.Pos(d.Pos.Offset)
	}
	var next ast.Stmt
	for n := range ast.Preorder(at.In) { // inner lists come later
		if n.Pos() > pos || pos >= n.End() {
			continue
		}
		if s, ok := n.(*ast.IfStmt); ok && inline && at.Pos == s.Body.Lbrace+1 && f.tok.PositionFor(at.Pos, false).Line == d.Pos.Line {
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
