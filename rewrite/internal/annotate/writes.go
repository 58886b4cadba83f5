package annotate

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/escape"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// PlanWrites calls the watches after the writes to their fields, and warns of
// the writes that it sees and cannot follow.
func (wt *Watcher) PlanWrites() annot.Errors {
	if len(wt.watches) == 0 {
		return nil
	}
	for _, w := range wt.watches {
		wt.CoupleUsers(w.Pkg, ordered.Filter(wt.Annotatable(), func(p *load.Package) bool { return w.inTest == (p.ForTest != "") }))
	}
	var errs annot.Errors
	fields := map[*watch]*escape.Field{}
	for _, w := range wt.watches {
		fields[w] = w.field()
	}
	for _, f := range load.FilesOf(wt.Annotatable()) {
		w := writer{prog: wt, file: f, info: f.Pkg.TypesInfo, watches: wt.watchesIn(f), fields: fields}
		if len(w.watches) == 0 {
			continue
		}
		if f.Cgo != nil {
			mentioned := slices.DeleteFunc(w.watches, func(t *watch) bool { return !t.mention().Match(f.Src) })
			w.warn(f.AST.Package, "the file uses cgo: writes to watched fields are not looked for in it", mentioned...)
		} else {
			w.walk()
		}
		errs = append(errs, w.errs...)
	}
	for _, w := range wt.watches {
		if w.writes == 0 && !wt.Alone {
			errs = append(errs, &annot.Error{Pos: w.pos, Warning: true, Check: w.check, Hint: "is the package that writes it instrumented?", Msg: "no write to the field is seen: the watch never runs"})
		}
	}
	return append(errs, wt.refuseEscapes(fields)...)
}

// watchesIn returns the watches that the writes of a file call. A test may put the code under test into
// any state, so a test file calls only the watches of the types that test files declare. A file that is skipped still
// calls the checks.
func (wt *Watcher) watchesIn(f *load.File) []*watch {
	return ordered.Filter(wt.watches, func(w *watch) bool { return w.inTest == gocode.IsTestFile(f.Name) && (f.Skipped == "" || w.check) })
}

// writer looks for the writes of one file:
//
//	n.term, n.lead = m.term, 0
//	n.term, n.lead = m.term, 0; Ijongo_watch0(n);
//
//	return &node{term: 1}
//	return &(*Ijongo_watch0new(&node{term: 1}))
type writer struct {
	prog    *Watcher
	file    *load.File
	info    *types.Info
	watches []*watch
	fields  map[*watch]*escape.Field       // with the writes that have been dealt with
	stored  map[*ast.CompositeLit][]*watch // whole structs that a statement stores, and the watches that it calls
	errs    annot.Errors
}

// warn reports a write that some watches miss, unless the user has excluded its code.
func (w *writer) warn(pos token.Pos, what string, missing ...*watch) {
	if !w.file.Excluded(pos) {
		w.errs = append(w.errs, w.prog.missed(w.file.Tok.PositionFor(pos, false), what, missing...))
	}
}

// handle notes that the writes in a node call a watch, or are reported.
func (w *writer) handle(t *watch, n ast.Node) {
	w.fields[t].Handled = append(w.fields[t].Handled, escape.Span{From: n.Pos(), To: n.End()})
}

// walk visits the nodes of the file. Those that are excluded call only the checks.
func (w *writer) walk() {
	w.stored = map[*ast.CompositeLit][]*watch{}
	all, checks := w.watches, ordered.Filter(w.watches, func(t *watch) bool { return t.check })
	ast.PreorderStack(w.file.AST, nil, func(n ast.Node, parents []ast.Node) bool {
		if w.watches = all; w.file.Excluded(n.Pos()) {
			w.watches = checks
		}
		w.node(n, parents)
		return true
	})
}

// node deals with the writes that it knows. For a check, package escape reports all others.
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
			w.addressed(n.X, n.Pos(), "the address of %s is taken: writes through it are not seen")
		}
	case *ast.SliceExpr:
		if gocode.Is[*types.Array](w.info.TypeOf(n.X)) {
			w.addressed(n.X, n.Pos(), "%s is sliced: writes to the slice are not seen")
		}
	case *ast.CallExpr:
		w.implicitAddress(n)
		w.decoding(n, parents)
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
			} else if watch.check {
				list = append(list, w.parts(watch, e)...)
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

// parts finds the watched structs that are replaced by a store of the larger struct e. A local variable or an element
// of a map only gets a copy, as it would by :=.
func (w *writer) parts(watch *watch, e ast.Expr) (list []target) {
	id, isName := ast.Unparen(e).(*ast.Ident)
	if isName && w.info.ObjectOf(id).Parent() != w.file.Pkg.Types.Scope() || w.inMap(e) {
		return nil
	}
	// The package that hides a part has made its value, so this is a copy too.
	canName := func(f *types.Var) bool { return fieldPath{f}.isSpelledIn(w.file.Pkg) }
	if w.file.Pkg == watch.Pkg || w.file.Pkg.Imports[watch.Pkg.PkgPath] != nil {
		for _, path := range watch.pathsIn(w.info.TypeOf(e), canName) {
			list = append(list, target{watch: watch, base: e, path: path.String()})
		}
	}
	return list
}

// field returns what package escape needs to know of a watch.
func (watch *watch) field() *escape.Field {
	return &escape.Field{Package: watch.Pkg.PkgPath, Type: watch.typ, Names: watch.fields}
}

// is reports whether t is the struct type that is watched.
func (watch *watch) is(t types.Type) bool {
	return watch.field().IsOf(t)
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
			w.handle(t.watch, e)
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
				w.stored[lit] = append(w.stored[lit], t.watch)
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
	w.file.Insert(w.file.Tok.Offset(at), "; "+calls)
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
			w.handle(t.watch, e)
			calls += w.call(t, e.Pos(), lhs)
		}
	}
	if calls != "" {
		w.file.Insert(w.file.Tok.Offset(s.Body.Lbrace)+1, calls)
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
	arg := w.file.Text(t.base)
	if _, isIndirection := t.base.(*ast.StarExpr); isIndirection && t.path != "" {
		arg = "(" + arg + ")"
	}
	arg += t.path
	if !t.ptr {
		arg = "&(" + arg + ")"
	}
	return name + "(" + arg + ");"
}

// watchName is the name of a watch in this package; empty when it reported why
// there is none.
func (w *writer) watchName(t *watch, at token.Pos) string {
	p := w.file.Pkg
	if p == t.Pkg {
		return t.call
	}
	if p.Imports[t.Pkg.PkgPath] == nil {
		w.warn(at, fmt.Sprintf("the watch does not see this write to a field of %s: the package does not import %s", t.typ, t.Pkg.PkgPath), t)
		return ""
	}
	if w.prog.calls == nil {
		w.prog.calls = map[*load.Package][]*watch{}
	}
	w.prog.calls[p] = ordered.Add(w.prog.calls[p], t)
	return p.Prefix + t.Alias()
}
