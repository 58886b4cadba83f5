package answer

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Code is the source of a program, with the edges that one search has taken. The nil Code knows nothing.
type Code struct {
	Edges []*cover.Edge
	Read  func(file string) ([]byte, error) // may be nil
	Lines [][]string                        // by annotation: its positions in the code, which for a sidecar's are not its own
}

// linesOf returns the positions of an annotation in the code.
func (c *Code) linesOf(id probe.ID, a *probe.Annotation) []string {
	if c == nil || int(id) >= len(c.Lines) {
		return []string{a.Pos}
	}
	return c.Lines[id]
}

// A Branch is where all runs have turned away from a line.
type Branch struct {
	Pos  string // file:line
	Text string // what has happened there
}

func (b *Branch) String() string { return b.Text + " at " + b.Pos }

// Obstacle returns the branch that has kept all runs from some positions, or from the first of them if those differ. It is
// nil if the edges do not show one for each, as in code without counters or source.
func (c *Code) Obstacle(positions ...string) (first *Branch) {
	if c == nil || c.Read == nil {
		return nil
	}
	for _, pos := range slices.Backward(positions) {
		if first = c.obstacle(pos); first == nil {
			return nil
		}
	}
	return first
}

func (c *Code) obstacle(pos string) *Branch {
	name, line, column := cover.SplitPos(pos)
	text, err := c.Read(name)
	if err != nil {
		return nil
	}
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, text, parser.SkipObjectResolution)
	if err != nil {
		return nil
	}
	w := &way{name: name, text: text, tok: fset.File(file.Pos())}
	w.goal = w.pos(line, column)
	for _, e := range c.Edges {
		if in, line, column := cover.SplitPos(e.Pos); in == name {
			w.edges = append(w.edges, edge{w.pos(line, column), e.Kind, e.Hits > 0})
		}
	}
	for _, d := range gocode.Funcs(file) {
		if w.leadsInto(d.Body) {
			return w.enter(d.Body, d, "the function "+annot.FuncName(d)+" was never called")
		}
	}
	return nil
}

// A way leads through a function to a position. Its methods follow it from the outside in, so the first edge that no
// run has taken belongs to a statement that runs have reached.
type way struct {
	name  string
	text  []byte
	tok   *token.File
	goal  token.Pos
	edges []edge
}

type edge struct {
	pos   token.Pos
	kind  string
	taken bool
}

func (w *way) pos(line, column int) token.Pos {
	if line < 1 || line > w.tok.LineCount() { // the file has changed since the build
		return token.NoPos
	}
	return w.tok.LineStart(line) + token.Pos(column-1)
}

func (w *way) branch(at ast.Node, text string) *Branch {
	return &Branch{Pos: fmt.Sprintf("%s:%d", w.name, w.tok.PositionFor(at.Pos(), false).Line), Text: text}
}

// source returns the text between two positions, on one line.
func (w *way) source(from, to token.Pos) string {
	const longest = 80
	return quote.Cut(strings.Join(strings.Fields(string(w.text[w.tok.Offset(from):w.tok.Offset(to)])), " "), longest)
}

func (w *way) leadsInto(b *ast.BlockStmt) bool {
	return b != nil && b.Lbrace < w.goal && w.goal <= b.Rbrace
}

// isAvoided reports whether there are counters between two positions, and no run has hit one. A block that has no counter
// of its own runs straight into a statement that has.
func (w *way) isAvoided(from, to token.Pos) bool {
	counted := false
	for _, e := range w.edges {
		if from <= e.pos && e.pos < to && e.kind != "after" {
			if e.taken {
				return false
			}
			counted = true
		}
	}
	return counted
}

// isEdgeAvoided is isAvoided for the counter of one kind at a position.
func (w *way) isEdgeAvoided(kind string, pos token.Pos) bool {
	isIt := func(e edge) bool { return e.kind == kind && e.pos == pos }
	return slices.ContainsFunc(w.edges, isIt) && !slices.ContainsFunc(w.edges, func(e edge) bool { return isIt(e) && e.taken })
}

// enter follows the way into a block. If no run has entered it, the obstacle is at a node.
func (w *way) enter(b *ast.BlockStmt, at ast.Node, text string) *Branch {
	if w.isAvoided(b.Pos(), b.End()) {
		return w.branch(at, text)
	}
	return w.along(b.List)
}

// along follows the way through the statements of a block.
func (w *way) along(list []ast.Stmt) *Branch {
	for i, s := range list {
		isLabeled := func(s ast.Stmt) bool { _, ok := s.(*ast.LabeledStmt); return ok && s.Pos() < w.goal }
		switch {
		case w.goal <= s.Pos():
			return nil
		case w.goal < s.End():
			return w.into(s)
		case slices.ContainsFunc(list[i+1:], isLabeled): // a goto may lead past it
		case w.holdsBack(s):
			return w.leaving(s)
		case i+1 < len(list) && w.isEdgeAvoided("after", list[i+1].Pos()):
			return w.branch(s, "no run has got past the loop")
		}
	}
	return nil
}

// into follows the way into a statement.
func (w *way) into(s ast.Stmt) *Branch {
	switch s := s.(type) {
	case *ast.LabeledStmt:
		return w.into(s.Stmt)
	case *ast.BlockStmt:
		return w.along(s.List)
	case *ast.IfStmt:
		return w.intoIf(s)
	case *ast.ForStmt:
		if w.leadsInto(s.Body) {
			return w.enter(s.Body, s, "no run has entered the loop "+w.source(s.Pos(), s.Body.Pos()))
		}
	case *ast.RangeStmt:
		if w.leadsInto(s.Body) {
			return w.enter(s.Body, s, "no run has entered the loop "+w.source(s.Pos(), s.Body.Pos()))
		}
	}
	if body := gocode.Clauses(s); w.leadsInto(body) {
		return w.intoClause(s, body)
	}
	for literal := range gocode.Nodes[*ast.FuncLit](s) {
		if w.leadsInto(literal.Body) {
			return w.enter(literal.Body, literal, "the function literal was never called")
		}
	}
	return nil
}

func (w *way) intoIf(s *ast.IfStmt) *Branch {
	condition := w.source(s.Cond.Pos(), s.Cond.End())
	switch {
	case w.goal <= s.Body.Lbrace:
		return nil
	case w.isAvoided(s.Pos(), s.End()):
		return w.branch(s, "no run has got as far as the condition "+condition)
	case w.leadsInto(s.Body):
		return w.enter(s.Body, s, condition+" was never true")
	case s.Else == nil:
		return nil
	case w.isAvoided(s.Else.Pos(), s.End()):
		return w.branch(s, condition+" was never false")
	}
	return w.into(s.Else)
}

func (w *way) intoClause(s ast.Stmt, body *ast.BlockStmt) *Branch {
	for _, clause := range slices.Backward(body.List) { // a comment may stand after the last statement of a clause
		colon := annot.Opening(clause) - 1
		switch {
		case w.goal <= colon:
		case w.isAvoided(clause.Pos(), clause.End()):
			return w.branch(clause, w.source(s.Pos(), body.Pos())+" never took "+w.source(clause.Pos(), colon))
		default:
			return w.along(annot.Statements(clause))
		}
	}
	return nil
}

// holdsBack reports whether the edges show that no run has gone on from a statement to the next.
func (w *way) holdsBack(s ast.Stmt) bool {
	switch s := s.(type) {
	case *ast.BlockStmt:
		return w.isAvoided(s.Pos(), s.End()) || slices.ContainsFunc(s.List, w.holdsBack)
	case *ast.IfStmt:
		if s.Else == nil {
			return w.holdsBack(s.Body) && w.isEdgeAvoided("else", s.Pos())
		}
		return w.holdsBack(s.Body) && w.holdsBack(s.Else)
	}
	body := gocode.Clauses(s)
	if body == nil {
		return annot.EndedBy([]ast.Stmt{s}) != ""
	}
	lacksDefault := slices.ContainsFunc(w.edges, func(e edge) bool { return e.kind == "default" && e.pos == body.Pos() })
	isCounted := slices.ContainsFunc(w.edges, func(e edge) bool { return body.Pos() <= e.pos && e.pos < body.End() })
	if !isCounted || lacksDefault && !w.isEdgeAvoided("default", body.Pos()) {
		return false
	}
	return !slices.ContainsFunc(body.List, w.letsOn)
}

// letsOn reports whether a run may have gone on from a clause to the statement after its switch or select.
func (w *way) letsOn(clause ast.Stmt) bool {
	if w.isAvoided(clause.Pos(), clause.End()) {
		return false
	}
	for jump := range gocode.Nodes[*ast.BranchStmt](clause) {
		if jump.Tok == token.BREAK || jump.Tok == token.FALLTHROUGH {
			return true
		}
	}
	return !slices.ContainsFunc(annot.Statements(clause), w.holdsBack)
}

// leaving describes a statement that holds back all runs.
func (w *way) leaving(s ast.Stmt) *Branch {
	test, isIf := s.(*ast.IfStmt)
	switch {
	case w.isAvoided(s.Pos(), s.End()):
		return w.branch(s, "no run has got as far as the statement")
	case isIf && test.Else == nil:
		return w.branch(s, "every run left early, because "+w.source(test.Cond.Pos(), test.Cond.End())+" was never false")
	case isIf:
		return w.branch(s, "every run left early, in a branch of "+w.source(s.Pos(), test.Body.Pos()))
	case gocode.Clauses(s) != nil:
		return w.branch(s, "every run left early, in a case of "+w.source(s.Pos(), gocode.Clauses(s).Pos()))
	}
	return w.branch(s, "every run left early")
}
