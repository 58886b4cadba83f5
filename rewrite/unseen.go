package rewrite

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file warns of the code after which a watched field may be written without being named.

// escape warns of a pointer to a field or to a part of it: what is written
// through it goes unseen.
func (w *writer) escape(e ast.Expr, pos token.Pos, how string) {
	var missing []*watch
	for _, t := range w.targets(ast.Unparen(e)) {
		if t.base != ast.Unparen(e) { // the struct as a whole is no field
			missing = append(missing, t.watch)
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
		w.escape(x.X, x.Pos(), "a method is called with the address of %s: its writes are not seen")
	}
}

// checks returns the watches that can fail a run. Only they are worth a fault for a conversion or a decoder, which
// mostly fill a new value: a watch that guides the search still sees its later writes.
func (w *writer) checks() []*watch {
	return ordered.Filter(w.watches, func(t *watch) bool { return t.check })
}

// conversion warns if a watched struct gets its fields from another type, or shares them with one:
//
//	node(plain{term: 1})
//	(*plain)(n).term = 1
func (w *writer) conversion(call *ast.CallExpr) {
	if !w.info.Types[call.Fun].IsType() || w.info.Types[call.Args[0]].IsNil() {
		return
	}
	from, to := w.info.TypeOf(call.Args[0]), w.info.TypeOf(call)
	missing := ordered.Filter(w.checks(), func(t *watch) bool {
		isFrom, isTo := t.is(gocode.Deref(from)), t.is(gocode.Deref(to))
		sharesFields := gocode.Is[*types.Pointer](from) && gocode.Is[*types.Pointer](to)
		return isTo && !isFrom || isFrom && !isTo && sharesFields
	})
	if len(missing) > 0 {
		w.warn(call.Pos(), fmt.Sprintf("%s is converted to or from another type: writes to the fields of that type are not seen", missing[0].typ), missing...)
	}
}

// decoding warns of a call such as json.Unmarshal, which sets exported fields by reflection.
func (w *writer) decoding(call *ast.CallExpr) {
	fn, ok := typeutil.Callee(w.info, call).(*types.Func)
	if !ok {
		return
	}
	for _, arg := range gocode.DecodedInto(fn, call) {
		missing := ordered.Filter(w.checks(), func(t *watch) bool {
			return slices.ContainsFunc(t.fields, token.IsExported) && t.isDecodedWith(w.info.TypeOf(arg), map[types.Type]bool{})
		})
		if len(missing) > 0 {
			w.warn(arg.Pos(), fmt.Sprintf("a watched field of %s is decoded by reflection: that write is not seen", missing[0].typ), missing...)
		}
	}
}

// isDecodedWith reports whether reflection can get from a value of type t to the watched struct.
func (watch *watch) isDecodedWith(t types.Type, seen map[types.Type]bool) bool {
	if seen[t] {
		return false
	}
	seen[t] = true
	switch u := t.Underlying().(type) {
	case *types.Struct:
		leadsThere := func(f *types.Var) bool { return (f.Exported() || f.Embedded()) && watch.isDecodedWith(f.Type(), seen) }
		return watch.is(t) || slices.ContainsFunc(slices.Collect(u.Fields()), leadsThere)
	case interface{ Elem() types.Type }:
		return watch.isDecodedWith(u.Elem(), seen)
	}
	return false
}
