package change

import (
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A Part is a condition, or a statement without others in it.
type Part struct {
	Node      ast.Node  // an expression if it is a condition
	Condition bool      // it is a boolean, and code depends on it
	Before    token.Pos // where a statement can stand that runs first
	In        ast.Node  // the function around it, declared or literal
	text      string
}

// A source is one version of a file.
type source struct {
	fset *token.FileSet
	text []byte
}

// A walker lists the parts of a function, in the order of the source.
type walker struct {
	*source
	list   []Part
	in     ast.Node
	before token.Pos
}

func (s *source) parts(fn *ast.FuncDecl) []Part {
	w := walker{source: s, in: fn}
	w.block(fn.Body.List)
	return w.list
}

func (w *walker) block(list []ast.Stmt) {
	before := w.before
	for _, s := range list {
		w.before = s.Pos()
		w.stmt(s)
	}
	w.before = before
}

func (w *walker) stmt(s ast.Stmt) {
	switch s := s.(type) {
	case nil, *ast.EmptyStmt:
	case *ast.BlockStmt:
		w.block(s.List)
	case *ast.LabeledStmt:
		w.stmt(s.Stmt)
	case *ast.IfStmt:
		w.stmt(s.Init)
		w.add(s.Cond, true)
		w.block(s.Body.List)
		w.stmt(s.Else)
	case *ast.ForStmt:
		w.stmt(s.Init)
		if s.Cond != nil {
			w.add(s.Cond, true)
		}
		w.stmt(s.Post)
		w.block(s.Body.List)
	case *ast.RangeStmt:
		w.add(s.X, false)
		w.block(s.Body.List)
	case *ast.SwitchStmt:
		w.stmt(s.Init)
		if s.Tag != nil {
			w.add(s.Tag, false)
		}
		w.clauses(s.Body.List, s.Tag == nil)
	case *ast.TypeSwitchStmt:
		w.stmt(s.Init)
		w.stmt(s.Assign)
		w.clauses(s.Body.List, false)
	case *ast.SelectStmt:
		w.clauses(s.Body.List, false)
	default:
		w.add(s, false)
	}
}

// clauses lists those of a switch or a select.
func (w *walker) clauses(list []ast.Stmt, conditions bool) {
	for _, c := range list {
		switch c := c.(type) {
		case *ast.CaseClause:
			for _, e := range c.List {
				w.add(e, conditions)
			}
			w.block(c.Body)
		case *ast.CommClause:
			w.stmt(c.Comm)
			w.block(c.Body)
		}
	}
}

// add adds a part, and those of the function literals in it.
func (w *walker) add(n ast.Node, condition bool) {
	var literals []*ast.FuncLit
	ast.Inspect(n, func(n ast.Node) bool {
		lit, ok := n.(*ast.FuncLit)
		if ok {
			literals = append(literals, lit)
		}
		return !ok
	})
	w.list = append(w.list, Part{n, condition, w.before, w.in, w.words(n, literals)})
	for _, lit := range literals {
		in := w.in
		w.in = lit
		w.block(lit.Body.List)
		w.in = in
	}
}

// words is the text of a node without comments, white space and the bodies of functions.
func (w *walker) words(n ast.Node, literals []*ast.FuncLit) string {
	file := w.fset.File(n.Pos())
	from := file.Offset(n.Pos())
	text := w.text[from:file.Offset(n.End())]
	var b strings.Builder
	for offset, word := range gocode.Tokens(text) {
		if !inBody(literals, file.Pos(from+offset)) {
			b.WriteString(word + " ")
		}
	}
	return b.String()
}

func inBody(literals []*ast.FuncLit, pos token.Pos) bool {
	return slices.ContainsFunc(literals, func(lit *ast.FuncLit) bool { return lit.Body.Pos() <= pos && pos < lit.Body.End() })
}
