package change

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A Part is a condition, or a statement without others in it.
type Part struct {
	Node      ast.Node  // an expression if it is a condition
	Condition bool      // it is a boolean, and code depends on it
	Before    token.Pos // where a statement can stand that runs first
	In        ast.Node  // the function around it, declared or literal

	text    string
	probe   Probe
	stretch int // the same for parts without a branch between them

	isMark    bool   // it is no code, but gives the others their structure: a signature, an else or a closing brace
	isOperand bool   // it is a mark for the right side of && or ||, which a run may skip
	when      string // of a case: the condition under which it is taken, if there is an expression for that
	isClause  bool   // it begins a clause or an else, so only some of the runs that come to it take it
	opener    int    // of a closing brace: 1 + the index of the part that it belongs to
}

// A Probe is where a statement shows that a part has run.
type Probe struct {
	Pos       token.Pos // of the statement, or the start of Condition
	Condition ast.Node  // if it is not nil, the statement has to run before each evaluation of it
	WhenFalse bool      // or only after each in which it is false
	If        string    // a further condition, such as one value among several of a case
	In        ast.Node  // the function around it
}

// A walker lists the parts of a unit, in the order of the source.
type walker struct {
	*source
	list    []Part
	in      ast.Node
	before  token.Pos
	stretch int
}

// parts begins with the signature of a function, or with the declaration.
func (u unit) parts() []Part {
	w := walker{source: u.source, in: u.node}
	fn, isFunc := u.node.(*ast.FuncDecl)
	if !isFunc {
		w.add(u.lead(), u.node, w.at(token.NoPos))
		return w.list
	}
	w.mark(w.between(fn.Pos(), fn.Type.End()), fn.Type, fn.Body.Lbrace+1)
	w.statements(fn.Body, fn.Body.List, 0)
	return w.list
}

// body adds the statements of a block that belongs to the part with an index.
func (w *walker) body(block *ast.BlockStmt, opener int) {
	w.stretch++
	w.statements(block, block.List, opener)
	w.stretch++
}

// statements adds those of a block, and its end.
func (w *walker) statements(block ast.Node, list []ast.Stmt, opener int) {
	before, end := w.before, annot.Opening(block)
	for _, s := range list {
		w.before, end = s.Pos(), s.Pos()
		w.stmt(s)
		// Text at the very end of a statement could get into what other rewrites put around it.
		after := w.text[w.fset.File(end).Offset(s.End())-1:]
		if len(after) > 1 && after[0] == '}' && unicode.IsSpace(rune(after[1])) && annot.EndedBy(list) == "" {
			end = s.End() + 1
		}
	}
	w.mark("} "+w.list[opener].text, &ast.EmptyStmt{Semicolon: block.End() - 1}, end).opener = 1 + opener
	w.before = before
}

func (w *walker) stmt(s ast.Stmt) {
	switch s := s.(type) {
	case nil, *ast.EmptyStmt:
	case *ast.BlockStmt:
		w.mark("{", s, w.before)
		w.statements(s, s.List, len(w.list)-1)
	case *ast.LabeledStmt:
		w.stretch++
		w.mark(w.between(s.Pos(), s.Colon), s.Label, w.before)
		if !isBreakable(s.Stmt) { // a goto skips what stands before the label
			w.before = s.Stmt.Pos()
		}
		w.stmt(s.Stmt)
	case *ast.IfStmt:
		w.ifStmt(s, w.at(w.before))
	case *ast.ForStmt:
		w.stmt(s.Init)
		opener := len(w.list)
		if s.Cond != nil {
			w.condition("for", s.Cond)
		} else {
			w.mark("for", s, w.before)
		}
		w.stretch++
		if s.Post != nil {
			w.add("post", s.Post, w.at(s.Body.Rbrace))
			w.stretch++
		}
		w.statements(s.Body, s.Body.List, opener)
		w.stretch++
	case *ast.RangeStmt:
		w.body(s.Body, w.add(w.between(s.Pos(), s.X.Pos()), s.X, w.at(w.before)))
	case *ast.SwitchStmt:
		w.stmt(s.Init)
		if s.Tag != nil {
			w.add("switch", s.Tag, w.at(w.before))
		}
		w.clauses(s)
	case *ast.TypeSwitchStmt:
		w.stmt(s.Init)
		w.stmt(s.Assign)
		w.clauses(s)
	case *ast.SelectStmt:
		w.clauses(s)
	default:
		w.add("", s, w.at(w.before))
	}
}

// isBreakable reports whether a statement has to stay next to its label, for break and continue.
func isBreakable(s ast.Stmt) bool {
	switch s.(type) {
	case *ast.ForStmt, *ast.RangeStmt, *ast.LabeledStmt:
		return true
	}
	return gocode.Clauses(s) != nil
}

// ifStmt adds an if. No statement can stand before one that follows an else, so the caller says what shows that it begins.
func (w *walker) ifStmt(s *ast.IfStmt, begins Probe) {
	if s.Init != nil {
		w.add("", s.Init, begins)
	}
	w.body(s.Body, w.condition("if", s.Cond))
	switch other := s.Else.(type) {
	case *ast.IfStmt:
		first := len(w.list)
		w.ifStmt(other, w.atCondition(other.Cond))
		w.list[first].text = "else " + w.list[first].text
	case *ast.BlockStmt:
		w.mark("else", other, other.Lbrace+1).isClause = true
		w.statements(other, other.List, len(w.list)-1)
		w.stretch++
	}
}

// clauses lists those of a switch or a select.
func (w *walker) clauses(s ast.Stmt) {
	values, isOfValues := s.(*ast.SwitchStmt)
	for _, clause := range gocode.Clauses(s).List {
		w.stretch++
		first, taken := len(w.list), w.at(annot.Opening(clause))
		switch c := clause.(type) {
		case *ast.CommClause:
			if c.Comm != nil {
				w.add("case", c.Comm, taken)
			}
		case *ast.CaseClause:
			for _, e := range c.List {
				index, when := len(w.list), ""
				switch {
				case !isOfValues:
					w.add("case", e, taken)
				case values.Tag == nil:
					when = types.ExprString(e)
					w.condition("case", e)
					w.stretch++
				default:
					when = "(" + types.ExprString(values.Tag) + ") == (" + types.ExprString(e) + ")"
					w.add("case", e, taken)
					if len(c.List) > 1 {
						w.list[index].probe.If = when
						w.stretch++
					}
				}
				w.list[index].when = when
			}
		}
		if len(w.list) == first {
			w.mark("default", clause, taken.Pos)
		}
		for i := first; i < len(w.list); i++ {
			w.list[i].isClause = w.list[i].In == w.in && !w.list[i].isOperand
		}
		w.statements(clause, annot.Statements(clause), first)
	}
	w.stretch++
}

func (w *walker) at(pos token.Pos) Probe { return Probe{Pos: pos, In: w.in} }

func (w *walker) atCondition(e ast.Expr) Probe { return Probe{Pos: e.Pos(), Condition: e, In: w.in} }

// mark adds a part that is no code. The result is valid until the next part is added.
func (w *walker) mark(text string, n ast.Node, probe token.Pos) *Part {
	w.list = append(w.list, Part{Node: n, Before: w.before, In: w.in, text: text, probe: w.at(probe), stretch: w.stretch, isMark: true})
	return &w.list[len(w.list)-1]
}

func (w *walker) condition(keyword string, e ast.Expr) (index int) {
	index = w.add(keyword, e, w.atCondition(e))
	w.list[index].Condition = true
	return index
}

// add adds a part, and those of the function literals in it. Lead is the text before it, such as a keyword.
func (w *walker) add(lead string, n ast.Node, probe Probe) (index int) {
	var literals []*ast.FuncLit
	ast.Inspect(n, func(n ast.Node) bool {
		lit, ok := n.(*ast.FuncLit)
		if ok {
			literals = append(literals, lit)
		}
		return !ok
	})
	text := strings.TrimSpace(lead + " " + strings.Join(w.words(n.Pos(), n.End(), literals), " "))
	w.list = append(w.list, Part{Node: n, Before: w.before, In: w.in, text: text, probe: probe, stretch: w.stretch})
	index, in := len(w.list)-1, w.in
	if probe.Pos.IsValid() {
		w.operands(n)
	}
	for _, lit := range literals {
		w.in = lit
		w.stretch++
		w.statements(lit.Body, lit.Body.List, index)
		w.in = in
		w.stretch++
	}
	return index
}

// operands adds a mark for the right side of each && and || in a node. In a chain such as a && b && c, a run that
// evaluates one has evaluated those before it, so they are in one stretch.
func (w *walker) operands(root ast.Node) {
	var chain func(e *ast.BinaryExpr)
	chain = func(e *ast.BinaryExpr) {
		if left, ok := e.X.(*ast.BinaryExpr); ok && left.Op == e.Op {
			chain(left)
		} else {
			w.operands(e.X)
		}
		right := w.mark(e.Op.String()+" "+strings.Join(w.words(e.Y.Pos(), e.Y.End(), slices.Collect(gocode.Nodes[*ast.FuncLit](e.Y))), " "), e.Y, e.Y.Pos())
		right.probe, right.isOperand = w.atCondition(e.Y), true
		w.operands(e.Y)
	}
	ast.Inspect(root, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.GenDecl:
			return n.Tok != token.CONST
		case *ast.BinaryExpr:
			if isLogical(n) {
				chain(n)
				w.stretch++
				return false
			}
		}
		return true
	})
}

func isLogical(e *ast.BinaryExpr) bool { return e.Op == token.LAND || e.Op == token.LOR }
