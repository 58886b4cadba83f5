package annotate

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// This file calls the watches of the fields that a composite literal sets.

// A fieldPath is the fields that lead from a struct to a part of it.
type fieldPath []*types.Var

// String returns the selectors, such as ".position.last".
func (path fieldPath) String() (text string) {
	for _, f := range path {
		text += "." + f.Name()
	}
	return text
}

// isSpelledIn reports whether a package can name all fields of the path.
func (path fieldPath) isSpelledIn(p *load.Package) bool {
	return !slices.ContainsFunc(path, func(f *types.Var) bool { return f.Name() == "_" || !f.Exported() && f.Pkg().Path() != p.PkgPath })
}

// pathsIn returns the ways from a struct of type t to the watched structs that are a part of it, through the fields that
// a function accepts. The path is empty if t is the watched type.
func (watch *watch) pathsIn(t types.Type, accepts func(*types.Var) bool) (paths []fieldPath) {
	if watch.is(t) {
		return []fieldPath{nil}
	}
	if s, ok := t.Underlying().(*types.Struct); ok {
		for f := range s.Fields() {
			if accepts(f) {
				for _, rest := range watch.pathsIn(f.Type(), accepts) {
					paths = append(paths, slices.Concat(fieldPath{f}, rest))
				}
			}
		}
	}
	return paths
}

// A setting is a watch whose field a literal sets, with the embedded fields that lead to its struct.
type setting struct {
	*watch
	path fieldPath
}

// settings returns the watches whose fields a literal of type t gives a value, wholly or in part. A key may be a
// promoted field: Replica{commit: 1} sets what Replica{position: position{commit: 1}} does.
func (w *writer) settings(lit *ast.CompositeLit, t types.Type) (list []setting) {
	s, ok := t.Underlying().(*types.Struct)
	if !ok {
		return nil
	}
	for _, watch := range w.watches {
		for i, e := range lit.Elts {
			index := []int{i}
			if kv, ok := e.(*ast.KeyValueExpr); ok {
				_, index, _ = types.LookupFieldOrMethod(s, false, w.file.Pkg.Types, gocode.Name(kv.Key))
			}
			owner, path := t, fieldPath(nil)
			for _, i := range index {
				f := owner.Underlying().(*types.Struct).Field(i)
				isListed := slices.ContainsFunc(list, func(x setting) bool { return x.watch == watch && slices.Equal(x.path, path) })
				if watch.is(owner) && slices.Contains(watch.fields, f.Name()) && !isListed {
					list = append(list, setting{watch, path})
				}
				owner, path = f.Type(), append(slices.Clip(path), f)
			}
		}
	}
	return list
}

// literal calls the watches of the fields that a composite literal sets: it
// becomes the argument of a function that returns it.
func (w *writer) literal(lit *ast.CompositeLit, parents []ast.Node) {
	t := w.info.TypeOf(lit)
	if t == nil {
		return
	}
	elidedPointer := false
	if p, ok := t.Underlying().(*types.Pointer); ok && lit.Type == nil {
		t, elidedPointer = p.Elem(), true
	}
	var found []setting
	var watches []*watch
	for _, s := range w.settings(lit, t) {
		if w.handle(s.watch, lit); !slices.Contains(w.stored[lit], s.watch) {
			found, watches = append(found, s), append(watches, s.watch)
		}
	}
	if len(found) == 0 {
		return
	}
	if gocode.EnclosingFunc(parents) == nil {
		// A call would take part in the order of initialisation.
		w.warn(lit.Pos(), "the watch does not see this literal: it initialises the package", watches...)
		return
	}
	w.wrap(lit, t, found, elidedPointer)
}

// wrap hands the address of a literal to the watches: T{…} becomes
// (*watch(&T{…})), and of an elided &T the star is left out.
func (w *writer) wrap(lit *ast.CompositeLit, t types.Type, found []setting, elidedPointer bool) {
	open, end, typeName := "(*", "", ""
	if elidedPointer {
		open = "("
	}
	for _, s := range found {
		name := w.watchName(s.watch, lit.Pos())
		if name == "" {
			return
		}
		if len(s.path) == 0 {
			open, typeName = open+name+"new(", name+"T"
		} else if typeName = w.spell(t, lit); typeName != "" && s.path.isSpelledIn(w.file.Pkg) {
			open += fmt.Sprintf("func(%[1]sit *%[2]s) *%[2]s { %[3]s(&%[1]sit%[4]s); return %[1]sit }(", w.file.Pkg.Prefix, typeName, name, s.path)
		} else {
			w.warn(lit.Pos(), fmt.Sprintf("the watch does not see this literal: the %s in it cannot be named here", s.typ), s.watch)
			return
		}
		end += ")"
	}
	open += "&"
	if lit.Type == nil {
		open += typeName
	}
	for _, s := range found {
		s.writes++
	}
	w.file.Insert(w.file.Tok.Offset(lit.Pos()), open)
	// In front of the calls after a statement that ends here.
	w.file.InsertFirst(w.file.Tok.Offset(lit.End()), end+")")
}

// spell returns the text that means a type at the place of a node, or "" if there is none.
func (w *writer) spell(t types.Type, at ast.Node) string {
	p := w.file.Pkg
	text := types.TypeString(t, func(q *types.Package) string {
		for _, spec := range w.file.AST.Imports {
			if name := w.info.PkgNameOf(spec); name != nil && name.Imported() == q && name.Name() != "." {
				return name.Name()
			}
		}
		return ""
	})
	if meant, err := types.Eval(w.prog.Fset, p.Types, at.Pos(), text); err != nil || !types.Identical(meant.Type, t) {
		return ""
	}
	return text
}
