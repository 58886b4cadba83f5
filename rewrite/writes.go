package rewrite

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// planWrites calls the watches after the writes to their fields, and warns of
// the writes that it sees and cannot follow.
func (prog *program) planWrites() annot.Errors {
	if len(prog.watches) == 0 {
		return nil
	}
	for _, w := range prog.watches {
		prog.coupleUsers(w.pkg, ordered.Filter(prog.annotatable(), func(p *pkg) bool { return w.inTest == (p.ForTest != "") }))
	}
	var errs annot.Errors
	for _, f := range filesOf(prog.annotatable()) {
		w := writer{prog: prog, file: f, info: f.pkg.TypesInfo, watches: prog.watchesIn(f)}
		if f.skipped != "" || len(w.watches) == 0 {
			continue
		}
		if f.cgo != nil {
			mentioned := slices.DeleteFunc(w.watches, func(t *watch) bool { return !t.mention().Match(f.Src) })
			w.warn(f.ast.Package, "the file uses cgo: writes to watched fields are not looked for in it", mentioned...)
		} else {
			w.walk()
		}
		errs = append(errs, w.errs...)
	}
	for _, w := range prog.watches {
		if w.writes == 0 && !prog.Alone {
			errs = append(errs, &annot.Error{Pos: w.pos, Warning: true, Check: w.check, Hint: "is the package that writes it instrumented?", Msg: "no write to the field is seen: the watch never runs"})
		}
	}
	return errs
}

// watchesIn returns the watches that the writes of a file call. A test may put the code under test into
// any state, so a test file calls only the watches of the types that test files declare.
func (prog *program) watchesIn(f *file) []*watch {
	return ordered.Filter(prog.watches, func(w *watch) bool { return w.inTest == isTestFile(f.name) })
}

// writer looks for the writes of one file:
//
//	n.term, n.lead = m.term, 0
//	n.term, n.lead = m.term, 0; Ijongo_watch0(n);
//
//	return &node{term: 1}
//	return &(*Ijongo_watch0new(&node{term: 1}))
type writer struct {
	prog    *program
	file    *file
	info    *types.Info
	watches []*watch
	stored  map[*ast.CompositeLit]bool // whole structs that a statement stores
	errs    annot.Errors
}

// warn reports a write that some watches miss. If one is a check, that is an error.
func (w *writer) warn(pos token.Pos, what string, missing ...*watch) {
	e := &annot.Error{Pos: w.file.tok.PositionFor(pos, false), Warning: true, Msg: what}
	for _, t := range missing {
		if t.check && w.prog.editable(t.pos.Filename) {
			e.Warning = false
			e.Hint = fmt.Sprintf("the check at %s has to see every write: move it into a function", t.pos)
		}
	}
	w.errs = append(w.errs, e)
}

// walk visits the nodes of the file that are not excluded.
func (w *writer) walk() {
	w.stored = map[*ast.CompositeLit]bool{}
	ast.PreorderStack(w.file.ast, nil, func(n ast.Node, parents []ast.Node) bool {
		if !w.file.excluded(n.Pos()) {
			w.node(n, parents)
		}
		return true
	})
}

func (w *writer) node(n ast.Node, parents []ast.Node) {
	switch n := n.(type) {
	case *ast.AssignStmt:
		if n.Tok != token.DEFINE {
			w.assignment(n, n.Lhs, n.Rhs, parents)
		}
	case *ast.IncDecStmt:
		w.assignment(n, []ast.Expr{n.X}, nil, parents)
	case *ast.RangeStmt:
		if n.Tok == token.ASSIGN {
			w.ranged(n)
		}
	case *ast.CompositeLit:
		w.literal(n, parents)
	case *ast.UnaryExpr:
		if n.Op == token.AND {
			w.escape(n.X, n.Pos(), "the address of %s is taken: writes through it are not seen")
		}
	case *ast.SliceExpr:
		if gocode.Is[*types.Array](w.info.TypeOf(n.X)) {
			w.escape(n.X, n.Pos(), "%s is sliced: writes to the slice are not seen")
		}
	case *ast.CallExpr:
		w.implicitAddress(n)
		w.conversion(n)
		w.decoding(n)
	}
}

// target is a write to a watched field: the struct that it belongs to.
type target struct {
	*watch
	base ast.Expr // a struct, or a pointer to one
	path string   // of the embedded fields in between
	ptr  bool     // whether base and path make a pointer
}

// targets finds the watched fields that storing to e changes.
func (w *writer) targets(e ast.Expr) (list []target) {
	if id, ok := e.(*ast.Ident); ok && id.Name == "_" {
		return nil
	}
	if t := w.info.TypeOf(e); t != nil {
		for _, watch := range w.watches {
			if watch.is(t) {
				list = append(list, target{watch: watch, base: e})
			}
		}
	}
	for {
		switch x := ast.Unparen(e).(type) {
		case *ast.SelectorExpr:
			list = append(list, w.selected(x)...)
			if s := w.info.Selections[x]; s == nil || s.Indirect() {
				return list
			}
			e = x.X
		case *ast.IndexExpr: // an element of an array is part of the field
			if !gocode.Is[*types.Array](w.info.TypeOf(x.X)) {
				return list
			}
			e = x.X
		default:
			return list
		}
	}
}

// is reports whether t is the struct type that is watched. Another load of the
// package has other objects.
func (watch *watch) is(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	return ok && named.Obj().Name() == watch.typ && named.Obj().Pkg() != nil && named.Obj().Pkg().Path() == watch.pkg.PkgPath
}

// selected finds the watches of a field, through the embedded ones that lead
// to it.
func (w *writer) selected(x *ast.SelectorExpr) (list []target) {
	s := w.info.Selections[x]
	if s == nil || s.Kind() != types.FieldVal {
		return nil
	}
	t, path := s.Recv(), ""
	for _, index := range s.Index() {
		ptr := false
		if p, ok := t.Underlying().(*types.Pointer); ok {
			t, ptr = p.Elem(), true
			list = nil // what a pointer leads to is no part of the field
		}
		st, ok := t.Underlying().(*types.Struct)
		if !ok {
			return nil
		}
		field := st.Field(index)
		for _, watch := range w.watches {
			if slices.Contains(watch.fields, field.Name()) && watch.is(t) {
				list = append(list, target{watch, x.X, path, ptr})
			}
		}
		path += "." + field.Name()
		t = field.Type()
	}
	return list
}

// assignment calls the watches after a statement that stores.
func (w *writer) assignment(s ast.Stmt, lhs, rhs []ast.Expr, parents []ast.Node) {
	calls := ""
	var called []*watch
	for i, e := range lhs {
		for _, t := range w.targets(e) {
			var lit *ast.CompositeLit
			if t.base == e && len(lhs) == len(rhs) {
				lit, _ = ast.Unparen(rhs[i]).(*ast.CompositeLit)
			}
			if lit != nil && w.inMap(e) {
				continue // the literal itself is seen
			}
			called = append(called, t.watch)
			call := w.call(t, e.Pos(), lhs)
			if calls += call; call != "" && lit != nil {
				w.stored[lit] = true
			}
		}
	}
	if calls == "" {
		return
	}
	at, ok := follows(s, parents)
	if !ok {
		w.warn(s.Pos(), "the watch does not see this write to a field: it is in the header of a statement", called...)
		return
	}
	w.file.Insert(w.file.tok.Offset(at), "; "+calls)
}

// follows is where a statement may follow s.
func follows(s ast.Stmt, parents []ast.Node) (token.Pos, bool) {
	switch p := parents[len(parents)-1].(type) {
	case *ast.BlockStmt, *ast.CaseClause, *ast.LabeledStmt:
	case *ast.CommClause:
		if p.Comm == s {
			return p.Colon + 1, true
		}
	default:
		return token.NoPos, false
	}
	return s.End(), true
}

// ranged calls the watches at the start of a loop that stores to a field.
func (w *writer) ranged(s *ast.RangeStmt) {
	lhs := []ast.Expr{s.Key}
	if s.Value != nil {
		lhs = append(lhs, s.Value)
	}
	calls := ""
	for _, e := range lhs {
		for _, t := range w.targets(e) {
			calls += w.call(t, e.Pos(), lhs)
		}
	}
	if calls != "" {
		w.file.Insert(w.file.tok.Offset(s.Body.Lbrace)+1, calls)
	}
}

// unsteady says why evaluating a place again would find another one, or do
// more than read.
func (w *writer) unsteady(base ast.Expr, lhs []ast.Expr) (why string) {
	ast.Inspect(base, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			if !w.info.Types[n.Fun].IsType() {
				why = "a call computes where it goes"
			}
		case *ast.UnaryExpr:
			if n.Op == token.ARROW {
				why = "a channel delivers where it goes"
			}
		case *ast.FuncLit:
			why = "a call computes where it goes"
		case *ast.Ident:
			for _, e := range lhs {
				id, ok := ast.Unparen(e).(*ast.Ident)
				if ok && e != base && w.info.ObjectOf(id) != nil && w.info.ObjectOf(id) == w.info.ObjectOf(n) {
					why = "the same statement changes where it goes"
				}
			}
		}
		return why == ""
	})
	if why == "" && w.inMap(base) {
		why = "what is in a map has no address"
	}
	return why
}

// inMap reports whether e is an element of a map, which has no address.
func (w *writer) inMap(e ast.Expr) bool {
	x, ok := ast.Unparen(e).(*ast.IndexExpr)
	return ok && gocode.Is[*types.Map](w.info.TypeOf(x.X))
}

// call is the call of a watch for the struct at a target; empty when it
// reported why there is none.
func (w *writer) call(t target, at token.Pos, lhs []ast.Expr) string {
	if why := w.unsteady(t.base, lhs); why != "" {
		w.warn(at, fmt.Sprintf("the watch does not see this write to a field of %s: %s", t.typ, why), t.watch)
		t.unseen++
		return ""
	}
	name := w.watchName(t.watch, at)
	if name == "" {
		return ""
	}
	t.writes++
	arg := w.file.text(t.base) + t.path
	if !t.ptr {
		arg = "&(" + arg + ")"
	}
	return name + "(" + arg + ");"
}

// watchName is the name of a watch in this package; empty when it reported why
// there is none.
func (w *writer) watchName(t *watch, at token.Pos) string {
	p := w.file.pkg
	if p == t.pkg {
		return t.call
	}
	if p.Imports[t.pkg.PkgPath] == nil {
		w.warn(at, fmt.Sprintf("the watch does not see this write to a field of %s: the package does not import %s", t.typ, t.pkg.PkgPath), t)
		return ""
	}
	if p.linked == nil {
		p.linked = map[*watch]bool{}
	}
	p.linked[t] = true
	return p.Prefix + t.alias()
}

// literal calls the watches of the fields that a composite literal sets: it
// becomes the argument of a function that returns it.
func (w *writer) literal(lit *ast.CompositeLit, parents []ast.Node) {
	t := w.info.TypeOf(lit)
	if t == nil || w.stored[lit] || len(lit.Elts) == 0 {
		return
	}
	elidedPointer := false
	if p, ok := t.Underlying().(*types.Pointer); ok && lit.Type == nil {
		t, elidedPointer = p.Elem(), true
	}
	found := ordered.Filter(w.watches, func(watch *watch) bool { return watch.is(t) && watch.setBy(lit) })
	if len(found) == 0 {
		return
	}
	if gocode.EnclosingFunc(parents) == nil {
		// A call would take part in the order of initialisation.
		w.warn(lit.Pos(), "the watch does not see this literal: it initialises the package", found...)
		return
	}
	w.wrap(lit, found, elidedPointer)
}

// wrap hands the address of a literal to the watches: T{…} becomes
// (*watch(&T{…})), and of an elided &T the star is left out.
func (w *writer) wrap(lit *ast.CompositeLit, found []*watch, elidedPointer bool) {
	open, end := "(*", ""
	if elidedPointer {
		open = "("
	}
	for _, t := range found {
		name := w.watchName(t, lit.Pos())
		if name == "" {
			return
		}
		open += name + "new("
		end += ")"
	}
	open += "&"
	if lit.Type == nil {
		open += w.watchName(found[0], lit.Pos()) + "T"
	}
	for _, t := range found {
		t.writes++
	}
	w.file.Insert(w.file.tok.Offset(lit.Pos()), open)
	// In front of the calls after a statement that ends here.
	w.file.InsertFirst(w.file.tok.Offset(lit.End()), end+")")
}

// setBy reports whether a literal gives a field of the watch a value.
func (watch *watch) setBy(lit *ast.CompositeLit) bool {
	for _, e := range lit.Elts {
		kv, ok := e.(*ast.KeyValueExpr)
		if !ok {
			return true // it gives all fields a value
		}
		if id, ok := kv.Key.(*ast.Ident); ok && slices.Contains(watch.fields, id.Name) {
			return true
		}
	}
	return false
}
