package mutant

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/site"
)

// A walker collects the places of one function.
type walker struct {
	*File
	ignored map[ast.Node]bool // conditions in which a fault says little
	open    []ast.Node        // the nodes around the one in hand, and that itself
	places  []Place
}

// add adds the place of a node that is in hand, or is a statement of that.
func (w *walker) add(kind Kind, node ast.Node, with string, edits ...Edit) {
	p := Place{Kind: kind, Node: node, With: with, Edits: edits, From: node.Pos(), To: node.End()}
	if _, ok := node.(ast.Stmt); !ok {
		w.widen(&p)
	}
	w.places = append(w.places, p)
}

// widen sets the code that a place in the expression in hand is about.
func (w *walker) widen(p *Place) {
	for i, n := range slices.Backward(w.open) {
		s, ok := n.(ast.Stmt)
		if !ok {
			continue
		}
		p.From, p.To = s.Pos(), headerEnd(s)
		test, ok := s.(*ast.IfStmt)
		if !ok || p.Kind != IgnoredError {
			return
		}
		p.Handler = test.Body
		if list := annot.Statements(w.open[i-1]); test.Init == nil && slices.Index(list, s) > 0 {
			if before, ok := list[slices.Index(list, s)-1].(*ast.AssignStmt); ok {
				p.From = before.Pos()
			}
		}
		return
	}
}

// headerEnd returns where the blocks of a statement begin, or its end.
func headerEnd(s ast.Stmt) token.Pos {
	switch s := s.(type) {
	case *ast.IfStmt:
		return s.Body.Lbrace
	case *ast.ForStmt:
		return s.Body.Lbrace
	case *ast.RangeStmt:
		return s.Body.Lbrace
	case *ast.SwitchStmt:
		return s.Body.Lbrace
	case *ast.CaseClause:
		return s.Colon
	}
	return s.End()
}

func (w *walker) walk(fn *ast.FuncDecl) {
	ast.Inspect(fn, func(n ast.Node) bool {
		if n == nil {
			w.leave(w.open[len(w.open)-1])
			w.open = w.open[:len(w.open)-1]
			return false
		}
		if w.ignored[n] {
			return false
		}
		w.enter(n)
		w.open = append(w.open, n)
		return true
	})
}

// enter notes the conditions of a statement that are to be left alone.
func (w *walker) enter(n ast.Node) {
	switch n := n.(type) {
	case *ast.ForStmt:
		w.ignored[n.Cond] = n.Cond != nil && n.Post != nil
	case *ast.IfStmt:
		w.ignored[n.Cond] = n.Else == nil && !slices.ContainsFunc(n.Body.List, w.hasEffect)
	}
}

// hasEffect reports whether a statement does more than log. A function such as http.Error is named like that
// of a logger, but it answers a client through the writer that it is given.
func (w *walker) hasEffect(s ast.Stmt) bool {
	if !site.Logs(s) {
		return true
	}
	t := w.Info.TypeOf(slices.Collect(gocode.Nodes[*ast.CallExpr](s))[0].Args[0])
	return t != nil && types.NewMethodSet(t).Lookup(nil, "Write") != nil
}

// leave adds the places of a node, whose parts have theirs already.
func (w *walker) leave(n ast.Node) {
	switch n := n.(type) {
	case *ast.BinaryExpr:
		w.comparison(n)
	case *ast.CallExpr:
		w.sync(n)
	case *ast.FuncDecl:
		w.locks(n.Body)
	case *ast.FuncLit:
		w.locks(n.Body)
	}
	for _, s := range annot.Statements(n) {
		w.statement(s)
	}
}
