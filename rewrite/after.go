package rewrite

import (
	"bytes"
	"fmt"
	"go/ast"
	goformat "go/format"
	"go/token"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/covergroup"
)

// planAfter plans an after line: after every statement of the function that
// reads as its pattern. Its group is the one of that name if it belongs to one.
func (prog *program) planAfter(p *pkg, line *annot.AfterStmt, group string) annot.Errors {
	f, fn := p.function(line.Func)
	switch {
	case fn == nil:
		return annot.Errors{p.stale(line.Pos, line.Func)}
	case f.skipped != "":
		prog.groups.LeaveOut(p.Package, line.Directive)
		return annot.Errors{f.leftOut(line.Pos)}
	case f.cgo != nil:
		return annot.Errors{{Pos: line.Pos, Msg: "statements of a file that uses cgo are not matched", Hint: "annotate entry or exit"}}
	}
	want, err := formatted(token.NewFileSet(), line.Stmt)
	if err != nil {
		return annot.Errors{{Pos: line.Pos, Msg: err.Error()}}
	}
	if line.Directive.IsMember() {
		return prog.join(p, line.Directive, group, nil)
	}
	matches := statements(prog.Fset, fn, want)
	if len(matches) == 0 {
		return annot.Errors{{Pos: line.Pos, Msg: fmt.Sprintf("%s has no statement %s", line.Func, want), Hint: "a statement is compared as gofmt writes it"}}
	}
	var errs annot.Errors
	for _, m := range matches {
		errs = append(errs, prog.planMatch(f, m, line)...)
	}
	return errs
}

// match is a statement in a list, and the function that it is in.
type match struct {
	stmt ast.Stmt
	last bool // of a clause
	in   ast.Node
}

func (prog *program) planMatch(f *file, m match, line *annot.AfterStmt) annot.Errors {
	if annot.EndedBy([]ast.Stmt{m.stmt}) != "" {
		return annot.Errors{{Pos: line.Pos, Msg: "control never gets past this statement", Hint: "name the one before it"}}
	}
	if r := f.regionAt(f.tok.Offset(m.stmt.Pos())); r != nil {
		prog.groups.LeaveOut(f.pkg.Package, line.Directive)
		return annot.Errors{{Pos: line.Pos, Msg: describeRegion(r) + ": the line is left out", Warning: true}}
	}
	at := f.spot(line.Func, m.in, m.stmt.End())
	if m.last {
		at.Pos = m.stmt.Pos() // a clause ends with its last statement
	}
	put := func(stmt string) { f.Insert(f.tok.Offset(m.stmt.End()), "; "+stmt+"; ") }
	if line.Directive.Verb == annot.Group {
		return prog.declare(f.pkg, line.Directive, &covergroup.Place{Spot: at, When: covergroup.Line, Put: put})
	}
	stmt, errs := prog.statement(f, at, line.Directive, 0, false)
	if stmt != "" {
		put(stmt)
	}
	return errs
}

// statements finds the statements of a function that read as want.
func statements(fset *token.FileSet, fn *ast.FuncDecl, want string) (found []match) {
	ast.PreorderStack(fn, nil, func(n ast.Node, stack []ast.Node) bool {
		_, block := n.(*ast.BlockStmt)
		for i, s := range annot.Statements(n) {
			if label, ok := s.(*ast.LabeledStmt); ok {
				s = label.Stmt
			}
			if text, err := formatted(fset, s); err == nil && text == want {
				found = append(found, match{s, !block && i == len(annot.Statements(n))-1, gocode.EnclosingFunc(stack)})
			}
		}
		return true
	})
	return found
}

func formatted(fset *token.FileSet, s ast.Stmt) (string, error) {
	var b bytes.Buffer
	err := goformat.Node(&b, fset, s)
	return b.String(), err
}
