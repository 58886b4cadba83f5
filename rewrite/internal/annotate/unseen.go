package annotate

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/escape"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file reports the code after which a watched field may be written without a call of its watch.

// missed returns the warning for a write that some watches miss. If one is a check, it is an error.
func (wt *Watcher) missed(pos token.Position, what string, missing ...*watch) *annot.Error {
	e := &annot.Error{Pos: pos, Warning: true, Msg: what}
	for _, t := range missing {
		if t.check && wt.Editable(t.pos.Filename) {
			e.Warning = false
			e.Hint = fmt.Sprintf("the check at %s has to see every write: move it into a function", t.pos)
		}
	}
	return e
}

// addressed warns of a pointer to a field or to a part of it: what is written
// through it goes unseen.
func (w *writer) addressed(e ast.Expr, pos token.Pos, how string) {
	var missing []*watch
	for _, t := range w.targets(ast.Unparen(e)) {
		if t.base != ast.Unparen(e) { // the struct as a whole is no field
			missing = append(missing, t.watch)
			w.handle(t.watch, e)
		}
	}
	if len(missing) > 0 {
		w.warn(pos, fmt.Sprintf(how, "a watched field of "+missing[0].typ), missing...)
	}
}

// implicitAddress looks for a method of a field that may write it.
func (w *writer) implicitAddress(call *ast.CallExpr) {
	x, ok := ast.Unparen(call.Fun).(*ast.SelectorExpr)
	if !ok {
		return
	}
	s := w.info.Selections[x]
	if s == nil || s.Kind() != types.MethodVal || gocode.Is[*types.Pointer](s.Recv()) || types.IsInterface(s.Recv()) {
		return
	}
	if fn, ok := s.Obj().(*types.Func); ok && gocode.Is[*types.Pointer](fn.Signature().Recv().Type()) {
		w.addressed(x.X, x.Pos(), "a method is called with the address of %s: its writes are not seen")
	}
}

// refuseEscapes reports all other ways in which the field of a check may be written. A watch that only guides the search
// is not worth that, because it still sees the later writes.
func (wt *Watcher) refuseEscapes(fields map[*watch]*escape.Field) (errs annot.Errors) {
	checks := ordered.Filter(wt.watches, func(w *watch) bool { return w.check })
	if len(checks) == 0 {
		return nil
	}
	wt.Couple(wt.Annotatable()...) // any of them may pass a value on
	typed := ordered.Filter(wt.Annotatable(), func(p *load.Package) bool { return !p.IsRestored })
	code := escape.New(wt.Fset, load.LoadedOf(typed), wt.describeLibraries())
	files := map[*token.File]*load.File{}
	for _, f := range load.FilesOf(typed) {
		files[wt.Fset.File(f.Typed().FileStart)] = f
	}
	for _, w := range checks {
		for _, e := range code.Escapes(fields[w]) {
			switch f := files[wt.Fset.File(e.Pos)]; {
			case f == nil:
				errs = append(errs, wt.missed(w.pos, e.What, w))
			case gocode.IsTestFile(f.Name) && !w.inTest, f.Cgo == nil && f.Excluded(e.Pos):
			default:
				errs = append(errs, wt.missed(wt.Fset.PositionFor(e.Pos, f.Cgo != nil), e.What, w))
			}
		}
	}
	return errs
}

// describeLibraries describes the packages that are not instrumented.
func (wt *Watcher) describeLibraries() escape.Libraries {
	if wt.Alone { // nothing is known of them
		return func(path string) escape.Library {
			isStandard := !strings.Contains(strings.Split(path, "/")[0], ".") && !strings.HasPrefix(path+"/", wt.Main.Path+"/")
			return escape.Library{IsStandard: isStandard, IsTrusted: !isStandard}
		}
	}
	known := map[string]escape.Library{}
	for _, p := range slices.SortedFunc(maps.Values(wt.Checker.ByID), typecheck.CompareIDs) {
		if _, ok := known[p.PkgPath]; !ok { // the variants for tests come later
			known[p.PkgPath] = libraryOf(p)
		}
	}
	return func(path string) escape.Library { return known[path] }
}

func libraryOf(p *packages.Package) escape.Library {
	imports := ordered.Map(slices.Collect(maps.Values(p.Imports)), func(q *packages.Package) string { return cmp.Or(q.PkgPath, q.ID) })
	return escape.Library{IsStandard: p.Module == nil, IsTrusted: typecheck.InRuntime(p), Imports: imports}
}
