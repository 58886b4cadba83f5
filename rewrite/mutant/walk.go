package mutant

import (
	"go/ast"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/site"
)

// A walker collects the places of one function.
type walker struct {
	*File
	ignored map[ast.Node]bool // conditions in which a fault says little
	places  []Place
}

func (w *walker) add(kind Kind, with string, edits ...Edit) {
	w.places = append(w.places, Place{Kind: kind, Node: edits[0].Node, With: with, Edits: edits})
}

func (w *walker) walk(fn *ast.FuncDecl) {
	var open []ast.Node
	ast.Inspect(fn, func(n ast.Node) bool {
		if n == nil {
			w.leave(open[len(open)-1])
			open = open[:len(open)-1]
			return false
		}
		if w.ignored[n] {
			return false
		}
		w.enter(n)
		open = append(open, n)
		return true
	})
}

// enter notes the conditions of a statement that are to be left alone.
func (w *walker) enter(n ast.Node) {
	switch n := n.(type) {
	case *ast.ForStmt:
		w.ignored[n.Cond] = n.Cond != nil && n.Post != nil
	case *ast.IfStmt:
		w.ignored[n.Cond] = n.Else == nil && !slices.ContainsFunc(n.Body.List, func(s ast.Stmt) bool { return !site.Logs(s) })
	}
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
