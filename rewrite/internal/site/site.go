package site

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Place is where a site can be.
type Place struct {
	At      token.Pos // where the call is inserted
	Pos     token.Pos // of its code
	Text    string    // "" for the entry of a declared function
	Stmt    ast.Stmt  // that it follows, or nil at the start of a block
	Kind    probe.SiteKind
	Default bool // it is a site without being asked for
}

// A File is Go source with its syntax. Info may lack any of that.
type File struct {
	Src  []byte
	Tok  *token.File
	AST  *ast.File
	Info *types.Info
}

// Places returns those of a declaration, in order.
func (f *File) Places(d ast.Decl) []Place {
	w := &walker{File: f}
	if fn, ok := d.(*ast.FuncDecl); !ok {
		w.literals(d)
	} else if fn.Body != nil {
		w.function(fn, fn.Body, "")
	}
	slices.SortStableFunc(w.places, func(a, b Place) int { return int(a.At - b.At) })
	return w.places
}

// leastStatements leaves out accessors, which say nothing and have to stay inlinable.
const leastStatements = 3

// Substantial reports whether a function is more than an accessor.
func Substantial(body *ast.BlockStmt) bool {
	statements := 0
	for n := range ast.Preorder(body) {
		if statements += len(annot.Statements(n)); statements >= leastStatements {
			return true
		}
	}
	return false
}

// A walker collects the places of one declaration.
type walker struct {
	*File
	fn          ast.Node // the innermost function
	substantial bool
	places      []Place
}

// An opening is the code that begins a list of statements.
type opening struct {
	from, to token.Pos // to is after the brace or colon
	text     string
	effect   effect
	handles  bool // an error
}

func (w *walker) function(fn ast.Node, body *ast.BlockStmt, text string) {
	outer, substantial := w.fn, w.substantial
	w.fn, w.substantial = fn, Substantial(body)
	entry := Place{At: body.Lbrace + 1, Pos: fn.Pos(), Text: text, Default: w.substantial}
	if len(body.List) > 0 && beginsWithLock(body.List[0]) {
		entry.Kind, entry.Default = probe.SiteLock, true
	} else if !w.substantial && len(body.List) > 0 && w.setsAtomic(body.List[0]) {
		entry.Kind, entry.Default = probe.SiteAtomic, true
	}
	w.places = append(w.places, entry)
	w.list(body.List, false)
	w.fn, w.substantial = outer, substantial
}

// literals adds the function literals of a node, but for those in its blocks.
func (w *walker) literals(n ast.Node) {
	shallow(n, func(n ast.Node) {
		if lit, ok := n.(*ast.FuncLit); ok {
			w.function(lit, lit.Body, w.text(lit, lit.Pos(), lit.Body.Lbrace+1))
		}
	})
}

// shallow visits a node and its parts, but no block.
func shallow(root ast.Node, visit func(ast.Node)) {
	ast.Inspect(root, func(n ast.Node) bool {
		if _, block := n.(*ast.BlockStmt); block || n == nil {
			return false
		}
		visit(n)
		return true
	})
}

// list adds the places after some statements, and in them. LockFollows says that a lock may be taken
// after the last.
func (w *walker) list(list []ast.Stmt, lockFollows bool) {
	if end := annot.EndedBy(list); end == "return" || end == "panic" {
		lockFollows = false
	}
	for i, s := range slices.Backward(list) {
		if annot.EndedBy(list[i:i+1]) == "" {
			w.after(unlabeled(s), list[i+1:], lockFollows)
		}
		var before ast.Stmt
		if i > 0 {
			before = list[i-1]
		}
		w.inside(unlabeled(s), before, lockFollows)
		lockFollows = lockFollows || hasLock(s)
	}
}

func unlabeled(s ast.Stmt) ast.Stmt {
	for label, ok := s.(*ast.LabeledStmt); ok; label, ok = s.(*ast.LabeledStmt) {
		s = label.Stmt
	}
	return s
}

// after adds the place between a statement and the rest of its list.
func (w *walker) after(s ast.Stmt, rest []ast.Stmt, lockFollows bool) {
	e := w.effectOf(s)
	switch s.(type) {
	case *ast.EmptyStmt:
		return
	case *ast.SelectStmt: // its clauses have the sites
		e = none
	case *ast.RangeStmt: // of a channel, its body has
		e = min(e, touches)
	}
	p := Place{At: s.End(), Pos: s.Pos(), Text: w.text(s, s.Pos(), s.End()), Stmt: s}
	if p.Kind, p.Default = w.between(e, rest); e == unlocks && lockFollows {
		p.Kind = probe.SiteGap
	}
	w.places = append(w.places, p)
}

// between returns the kind of the place after an effect, and whether it is a site by default.
func (w *walker) between(e effect, rest []ast.Stmt) (probe.SiteKind, bool) {
	next := none
	if len(rest) > 0 {
		next = w.effectOf(unlabeled(rest[0]))
	}
	switch {
	case e == logs:
		return probe.SiteLog, true
	case e == unlocks || len(rest) > 0 && beginsWithLock(rest[0]):
		return probe.SiteLock, true
	case e == signals || next == signals:
		return probe.SiteChannel, true
	case e == isAtomic:
		return probe.SiteAtomic, len(rest) > 0
	}
	// At the end of a list, the place after the statement that has the list does as well.
	leaves := len(rest) == 0 || next == none && annot.EndedBy(rest[:1]) != ""
	return probe.SiteStatement, (e == doesIO || w.substantial && e == touches) && !leaves
}

// inside adds the places in the blocks and literals of a statement.
func (w *walker) inside(s, before ast.Stmt, lockFollows bool) {
	switch s := s.(type) {
	case *ast.IfStmt:
		w.branches(s, before, lockFollows)
		return
	case *ast.BlockStmt:
		w.list(s.List, lockFollows)
	case *ast.ForStmt:
		w.block(w.header(s, s.Body), s.Body.List, lockFollows || hasLock(s))
	case *ast.RangeStmt:
		w.block(w.header(s, s.Body), s.Body.List, lockFollows || hasLock(s))
	case *ast.SwitchStmt:
		w.clauses(s.Body, w.effectOf(s), lockFollows)
	case *ast.TypeSwitchStmt:
		w.clauses(s.Body, w.effectOf(s), lockFollows)
	case *ast.SelectStmt:
		w.clauses(s.Body, signals, lockFollows)
	}
	w.literals(s)
}

func (w *walker) header(s ast.Stmt, body *ast.BlockStmt) opening {
	return opening{from: s.Pos(), to: body.Lbrace + 1, text: w.text(s, s.Pos(), body.Lbrace+1), effect: w.effectOf(s)}
}

func (w *walker) branches(s *ast.IfStmt, before ast.Stmt, lockFollows bool) {
	then := w.header(s, s.Body)
	if then.handles = w.testsError(s.Cond, token.NEQ); then.handles && s.Init == nil {
		if call, ok := before.(*ast.AssignStmt); ok { // a function has many of "if err != nil {"
			then.text = w.text(call, call.Pos(), call.End()) + "; " + then.text
		}
	}
	w.block(then, s.Body.List, lockFollows)
	if s.Init != nil {
		w.literals(s.Init)
	}
	w.literals(s.Cond)
	switch other := s.Else.(type) {
	case *ast.IfStmt:
		w.branches(other, nil, lockFollows)
	case *ast.BlockStmt:
		o := w.header(s, other)
		o.from, o.handles = other.Pos(), w.testsError(s.Cond, token.EQL)
		w.block(o, other.List, lockFollows)
	}
}

func (w *walker) clauses(body *ast.BlockStmt, e effect, lockFollows bool) {
	for _, clause := range body.List {
		switch c := clause.(type) {
		case *ast.CaseClause:
			for _, x := range c.List {
				w.literals(x)
			}
		case *ast.CommClause:
			if c.Comm != nil {
				w.literals(c.Comm)
			}
		}
		begin := annot.Opening(clause)
		o := opening{from: clause.Pos(), to: begin, text: w.text(clause, clause.Pos(), begin), effect: e}
		w.block(o, annot.Statements(clause), lockFollows)
	}
}

// block adds the place at the start of a list, and those in it.
func (w *walker) block(o opening, list []ast.Stmt, lockFollows bool) {
	p := Place{At: o.to, Pos: o.from, Text: o.text}
	if p.Kind, p.Default = w.between(o.effect, list); o.handles {
		p.Kind, p.Default = probe.SiteError, p.Default || w.substantial
	}
	w.places = append(w.places, p)
	w.list(list, lockFollows)
}
