package annotate

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/constant"
	goformat "go/format"
	"go/scanner"
	"go/token"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/covergroup"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// planAfter plans an after line: after every statement of the function that
// reads as its pattern. Its group is the one of that name if it belongs to one.
func (an *Annotator) planAfter(p *load.Package, line *annot.AfterStmt, group string) annot.Errors {
	f, fn := p.Function(line.Func)
	switch {
	case fn == nil:
		return annot.Errors{p.Stale(line.Pos, line.Func)}
	case f.Skipped != "":
		an.Registry.Groups.LeaveOut(p.Package, line.Directive)
		return annot.Errors{f.LeftOut(line.Pos)}
	case f.Cgo != nil:
		return annot.Errors{annot.ErrorAt(line.Pos, "annotate entry or exit", "statements of a file that uses cgo are not matched")}
	}
	if line.Directive.IsMember() {
		return an.join(p, line.Directive, group, nil)
	}
	matches := matchesIn(fn, line.Stmt)
	if len(matches) == 0 {
		return annot.Errors{annot.ErrorAt(line.Pos, nearestStatement(f, fn, line), "%s has no statement %s", line.Func, firstLine(line.Stmt))}
	}
	var errs annot.Errors
	for _, m := range matches {
		errs = append(errs, an.planMatch(f, m, line)...)
	}
	return errs
}

// match is a statement in a list, and the function that it is in.
type match struct {
	stmt ast.Stmt
	last bool // of a clause
	in   ast.Node
}

func (an *Annotator) planMatch(f *load.File, m match, line *annot.AfterStmt) annot.Errors {
	if annot.EndedBy([]ast.Stmt{m.stmt}) != "" {
		return annot.Errors{annot.ErrorAt(line.Pos, "name the one before it", "control never gets past this statement")}
	}
	if r := f.RegionAt(f.Tok.Offset(m.stmt.Pos())); r != nil {
		an.Registry.Groups.LeaveOut(f.Pkg.Package, line.Directive)
		return annot.Errors{annot.WarningAt(line.Pos, "", "%s: the line is left out", load.DescribeRegion(r))}
	}
	at := f.Spot(line.Func, m.in, m.stmt.End())
	if m.last {
		at.Pos = m.stmt.Pos() // a clause ends with its last statement
	}
	put := func(stmt string) { f.Insert(f.Tok.Offset(m.stmt.End()), "; "+stmt+"; ") }
	if line.Directive.Verb == annot.Group {
		return an.declare(f.Pkg, line.Directive, &covergroup.Place{Spot: at, When: covergroup.Line, Put: put})
	}
	stmt, errs := an.Registry.statement(f, at, line.Directive, 0, false)
	if stmt != "" {
		put(stmt)
	}
	return errs
}

// matchesIn finds the statements of a function that read as a pattern.
func matchesIn(fn *ast.FuncDecl, pattern ast.Stmt) []match {
	want := tokensOf(pattern)
	return slices.DeleteFunc(statements(fn), func(m match) bool { return !slices.Equal(tokensOf(m.stmt), want) })
}

// nearestStatement returns the hint for a line that matches nothing in a function.
func nearestStatement(f *load.File, fn *ast.FuncDecl, line *annot.AfterStmt) (hint string) {
	if others := functionsWith(f.Pkg, line); len(others) > 0 {
		return "it is in " + strings.Join(others, " and ")
	}
	want, best := tokensOf(line.Stmt), 0.0
	for _, m := range statements(fn) {
		if score := likeness(want, tokensOf(m.stmt)); score > best {
			best, hint = score, fmt.Sprintf("the nearest is `%s` at line %d", firstLine(m.stmt), f.Tok.PositionFor(m.stmt.Pos(), false).Line)
		}
	}
	return hint
}

// statements returns all statements in the lists of a function.
func statements(fn *ast.FuncDecl) (found []match) {
	ast.PreorderStack(fn, nil, func(n ast.Node, stack []ast.Node) bool {
		_, block := n.(*ast.BlockStmt)
		for i, s := range annot.Statements(n) {
			if label, ok := s.(*ast.LabeledStmt); ok {
				s = label.Stmt
			}
			found = append(found, match{s, !block && i == len(annot.Statements(n))-1, gocode.EnclosingFunc(stack)})
		}
		return true
	})
	return found
}

// unwrapped returns a statement as gofmt writes it if it knows of no line breaks.
func unwrapped(s ast.Stmt) string {
	text, _ := Formatted(token.NewFileSet(), s) // it fails only for a node that is no Go
	return text
}

// firstLine returns a statement for a message, without the contents of its blocks.
func firstLine(s ast.Stmt) string {
	if first, _, isCut := strings.Cut(unwrapped(s), "\n"); isCut {
		return first + " …"
	}
	return unwrapped(s)
}

// tokensOf returns the tokens of a statement, which do not depend on its layout and its comments.
func tokensOf(s ast.Stmt) (tokens []string) {
	src := []byte(unwrapped(s))
	var sc scanner.Scanner
	sc.Init(token.NewFileSet().AddFile("", -1, len(src)), src, nil, 0)
	for {
		switch _, tok, text := sc.Scan(); {
		case tok == token.EOF:
			return tokens
		case tok == token.SEMICOLON && text != ";": // the end of a line
		case tok == token.STRING: // a pattern cannot have backquotes
			tokens = append(tokens, constant.MakeFromLiteral(text, tok, 0).ExactString())
		default:
			tokens = append(tokens, cmp.Or(text, tok.String()))
		}
	}
}

func Formatted(fset *token.FileSet, s ast.Stmt) (string, error) {
	var b bytes.Buffer
	err := goformat.Node(&b, fset, s)
	return b.String(), err
}
