package annotate

import (
	"go/ast"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/covergroup"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// collect notes the groups of a file and their members, which are resolved
// when all files have been read.
func (an *Annotator) collect(f *load.File, placed, typed []*annot.Placed) annot.Errors {
	live := func(d *annot.Placed) bool {
		return (d.Verb == annot.Group || d.IsMember()) && f.RegionAt(d.Offset) == nil
	}
	of, errs := annot.Groups(ordered.Filter(placed, live))
	for i, d := range placed {
		switch {
		case !live(d):
		case d.Verb == annot.Group:
			errs = append(errs, an.declare(f.Pkg, d.Directive, groupPlaceOf(f, d, typed[i]))...)
		case d.Watch != nil:
			errs = append(errs, an.join(f.Pkg, d.Directive, of[d.Directive], watchedByComment(f, d.Watch))...)
		default:
			errs = append(errs, an.join(f.Pkg, d.Directive, of[d.Directive], nil)...)
		}
	}
	return errs
}

// declare adds the place where a group directive stands, or that which its
// clause sample names.
func (an *Annotator) declare(p *load.Package, d *annot.Directive, at *covergroup.Place) annot.Errors {
	var lost *annot.Error
	if d.Sample != nil {
		in := p
		if p.ForTest != "" && !p.Outside() { // a test file can name all functions of its package
			if _, fn := p.Function(d.Sample.Func); fn == nil {
				in = an.PackageByPath(p.PkgPath)
			}
		}
		at, lost = sampleIn(in, d.Sample)
	}
	if err := an.Registry.Groups.Declare(p.Package, d, at); err != nil {
		return annot.Errors{err}
	}
	return load.ErrorsOf(lost)
}

// join adds a member to the group of a name, or to that of the type on whose
// field it stands. Without either, what is wrong has been reported.
func (an *Annotator) join(p *load.Package, d *annot.Directive, name string, w *watched) annot.Errors {
	if w == nil {
		if name != "" {
			an.Registry.Groups.Join(p.Package, d, name, nil)
		}
		return nil
	}
	if errs := w.refused(d); len(errs) > 0 {
		return errs
	}
	field := &covergroup.Field{Type: w.spec.Name.Name, Names: w.fields, Has: w.hasField}
	if name == "" {
		if d.IsCheck() {
			an.forbidding = append(an.forbidding, w.spec)
		}
		at, recv := w.spot()
		field.Write = &covergroup.Place{Spot: at, When: covergroup.Write, Owner: recv,
			Put: func(stmt string) { an.Watcher.addWatch(*w, recv, d.Pos, stmt, slices.Contains(an.forbidding, w.spec)) }}
	}
	an.Registry.Groups.Join(p.Package, d, name, field)
	return nil
}

// groupPlaceOf is where an inline directive stands.
func groupPlaceOf(f *load.File, d, typed *annot.Placed) *covergroup.Place {
	at := &covergroup.Place{Spot: spotOf(f, d, typed), When: covergroup.Line}
	at.Put = func(stmt string) { f.Insert(d.Offset, d.Insertion(stmt)) }
	switch d.Place {
	case annot.Entry:
		at.When = covergroup.Entry
	case annot.Exit:
		at.When, at.Put = covergroup.Exit, deferral(f, d.Func.(*ast.FuncDecl).Body)
	}
	return at
}

// sampleIn is the place that the clause sample of a group names.
func sampleIn(p *load.Package, s *annot.Sample) (*covergroup.Place, *annot.Error) {
	f, fn := p.Function(s.Func)
	switch {
	case fn == nil:
		return nil, p.Stale(s.Pos, s.Func)
	case f.Skipped != "":
		return nil, f.LeftOut(s.Pos)
	}
	if r := f.RegionAt(f.Tok.Offset(fn.Body.Lbrace) + 1); r != nil {
		return nil, annot.WarningAt(s.Pos, "", "%s: the group is not sampled", load.DescribeRegion(r))
	}
	at := functionPlace(f, fn, s.Func, s.At)
	if at == nil {
		return nil, p.Stale(s.Pos, s.Func)
	}
	return at, nil
}

// functionPlace is the entry or the exit of a function. It is nil when cgo has
// made another one of it.
func functionPlace(f *load.File, fn *ast.FuncDecl, name string, when annot.At) *covergroup.Place {
	typed := fn
	if f.Cgo != nil {
		if typed = load.DeclOf(f.Cgo, name); typed == nil {
			return nil
		}
	}
	at := &covergroup.Place{Spot: f.Spot(name, typed, typed.Body.Lbrace+1), When: covergroup.Entry}
	at.Put = func(stmt string) { f.Insert(f.Tok.Offset(fn.Body.Lbrace)+1, stmt+"; ") }
	if when == annot.AtExit {
		at.When, at.Put = covergroup.Exit, deferral(f, fn.Body)
	}
	return at
}

// deferral puts a deferred statement at the start of a function, after the
// statements that take locks and defer giving them back. It then runs while
// these are held:
//
//	r.mu.Lock()
//	defer r.mu.Unlock(); if ijongo_observed() { defer func() { … }() }
func deferral(f *load.File, body *ast.BlockStmt) func(stmt string) {
	var locked ast.Stmt
	for _, s := range body.List {
		if calls(s, "Unlock", "RUnlock") {
			locked = s
		} else if !calls(s, "Lock", "RLock") {
			break
		}
	}
	return func(stmt string) {
		if locked != nil {
			f.Insert(f.Tok.Offset(locked.End()), "; "+stmt)
			return
		}
		f.Insert(f.Tok.Offset(body.Lbrace)+1, stmt+"; ")
	}
}

// calls reports whether a statement calls a method without arguments: one of
// Lock at once, and of Unlock by defer.
func calls(s ast.Stmt, names ...string) bool {
	var call ast.Expr
	switch s := s.(type) {
	case *ast.ExprStmt:
		call = s.X
	case *ast.DeferStmt:
		call = s.Call
	}
	c, ok := call.(*ast.CallExpr)
	if !ok || len(c.Args) > 0 {
		return false
	}
	sel, ok := c.Fun.(*ast.SelectorExpr)
	_, deferred := s.(*ast.DeferStmt)
	return ok && slices.Contains(names, sel.Sel.Name) && deferred == strings.HasSuffix(sel.Sel.Name, "Unlock")
}
