package client

import (
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Harness is the package for which a source is written.
type Harness struct {
	Uses
	Package *types.Package
	Fset    *token.FileSet
	Prefix  string // of names that the file may declare

	// Complete returns a package with all its declarations, or nil if it is in the standard library. Of one
	// that the harness does not import itself, the type checker has only some.
	Complete func(*types.Package) *types.Package
}

// A direction says whether a type is passed to the client, or comes from it.
type direction bool

const (
	input  direction = true
	output direction = false
)

// A walker collects what is declared about the types of some clients.
type walker struct {
	*Harness
	homes   []*types.Package // of the clients and their fields
	visited map[visit]bool

	receivers []types.Type // whose methods may be called
	consts    []*types.Const
	funcs     []*types.Func
	options   []types.Type // that implement an interface of options
}

type visit struct {
	name string // of the type: one package may have been loaded twice
	direction
}

// maxFields bounds the fields between a client and a part of it, as in package calls.
const maxFields = 3

func (w *walker) addHomes(t types.Type, depth int) {
	if n := named(t); n != nil {
		w.homes = ordered.Add(w.homes, n.Obj().Pkg())
	}
	if s, ok := gocode.Indirect(t).Underlying().(*types.Struct); ok && depth < maxFields {
		for f := range s.Fields() {
			if f.Exported() && types.NewMethodSet(f.Type()).Len() > 0 {
				w.addHomes(f.Type(), depth+1)
			}
		}
	}
}

// owner returns the beginning of an import path that the packages of one project share.
func owner(p *types.Package) string {
	elements := strings.SplitN(p.Path(), "/", 3)
	if len(elements) == 1 || !strings.Contains(elements[0], ".") {
		return elements[0]
	}
	return elements[0] + "/" + elements[1]
}

func (w *walker) isOwn(p *types.Package) bool {
	return slices.ContainsFunc(w.homes, func(home *types.Package) bool { return owner(home) == owner(p) })
}

// named returns the declared type that t is or points to, or nil.
func named(t types.Type) *types.Named {
	if n, ok := gocode.Indirect(t).(*types.Named); ok && n.Obj().Pkg() != nil {
		return n
	}
	return nil
}

func (w *walker) walk(t types.Type, d direction) {
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		w.walkNamed(t, d)
	case *types.Map:
		w.walk(t.Key(), d)
		w.walk(t.Elem(), d)
	case interface{ Elem() types.Type }:
		w.walk(t.Elem(), d)
	case *types.Struct:
		for f := range t.Fields() {
			if f.Exported() {
				w.walk(f.Type(), d)
			}
		}
	case *types.Signature: // a callback gets what comes from the client, and so does that of an iterator
		for v := range t.Params().Variables() {
			w.walk(v.Type(), output)
		}
	}
}

func (w *walker) walkNamed(t *types.Named, d direction) {
	key := visit{types.TypeString(t, nil), d}
	if w.visited[key] || t.Obj().Pkg() == nil {
		return
	}
	w.visited[key] = true
	for arg := range t.TypeArgs().Types() { // such as the messages of a stream
		w.walk(arg, input)
		w.walk(arg, output)
	}
	own := w.isOwn(t.Obj().Pkg())
	if d == output && !own {
		return
	}
	if d == output {
		w.addMethods(t)
	} else if home := w.Complete(t.Obj().Pkg()); home == nil {
		return
	} else {
		w.addConsts(t, home)
		if own {
			w.addMakers(t, home)
		}
		w.walkSetters(t)
	}
	w.walk(t.Underlying(), d)
}

// methodsOf returns the exported methods of a type and of a pointer to it.
func methodsOf(t types.Type) (methods []*types.Func) {
	if !types.IsInterface(t) {
		t = types.NewPointer(t)
	}
	for m := range types.NewMethodSet(t).Methods() {
		if m.Obj().Exported() {
			methods = append(methods, m.Obj().(*types.Func))
		}
	}
	return methods
}

// areOfMessage reports whether some methods are those of a message of protobuf.
func areOfMessage(methods []*types.Func) bool {
	return slices.ContainsFunc(methods, func(m *types.Func) bool { return m.Name() == "ProtoMessage" })
}

// walkSetters walks the fields that a message of protobuf's Opaque API hides.
func (w *walker) walkSetters(t types.Type) {
	if methods := methodsOf(t); areOfMessage(methods) {
		for _, m := range methods {
			if strings.HasPrefix(m.Name(), "Set") {
				w.walkParams(m.Signature())
			}
		}
	}
}

func (w *walker) addMethods(t types.Type) {
	methods := methodsOf(t)
	if len(methods) == 0 || areOfMessage(methods) {
		return
	}
	w.receivers = append(w.receivers, t)
	for _, m := range methods {
		w.walkParams(m.Signature())
		for v := range m.Signature().Results().Variables() {
			w.walk(v.Type(), output)
		}
	}
}

func (w *walker) walkParams(f *types.Signature) {
	for v := range f.Params().Variables() {
		w.walk(v.Type(), input)
	}
}

// declared returns the exported objects of a package that the harness can name, in the order of
// their declarations.
func (w *walker) declared(p *types.Package) (objects []types.Object) {
	if !w.mayImport(p) {
		return nil
	}
	for _, name := range p.Scope().Names() {
		if token.IsExported(name) {
			objects = append(objects, p.Scope().Lookup(name))
		}
	}
	slices.SortStableFunc(objects, w.compare)
	return objects
}

func (w *walker) mayImport(p *types.Package) bool {
	if p.Path() == w.Package.Path() {
		return true
	}
	path, own := "/"+p.Path()+"/", "/"+strings.TrimSuffix(w.Package.Path(), "_test")+"/"
	i := strings.LastIndex(path, "/internal/")
	return p.Name() != "main" && (i < 0 || strings.HasPrefix(own, path[:i+1]))
}

// same reports whether two types are the same, also if they were loaded apart.
func same(a, b types.Type) bool {
	return types.TypeString(types.Unalias(a), nil) == types.TypeString(types.Unalias(b), nil)
}

func (w *walker) addConsts(t *types.Named, home *types.Package) {
	if !gocode.Is[*types.Basic](t) {
		return
	}
	for _, obj := range w.declared(home) {
		if c, ok := obj.(*types.Const); ok && same(c.Type(), t) {
			w.consts = append(w.consts, c)
		}
	}
}

// addMakers adds the functions that make values of a type which has no exported fields, and for an
// interface the types that implement it.
func (w *walker) addMakers(t *types.Named, home *types.Package) {
	if !isOpaque(t) {
		return
	}
	if obj := home.Scope().Lookup(t.Obj().Name()); obj != nil && t.TypeArgs() == nil && same(obj.Type(), t) {
		t = types.Unalias(obj.Type()).(*types.Named)
	}
	iface, _ := t.Underlying().(*types.Interface)
	fits := func(u types.Type) bool {
		return same(gocode.Indirect(u), t) || iface != nil && types.Implements(u, iface)
	}
	for _, obj := range w.declared(home) {
		w.addMaker(obj, fits, iface != nil && t.Obj().Exported())
		if _, isType := obj.(*types.TypeName); isType && iface != nil && !t.Obj().Exported() && fits(types.NewPointer(obj.Type())) {
			w.walk(obj.Type(), input) // a variant of a oneof, which package calls finds by itself
		}
	}
	for _, p := range w.homes {
		if p.Path() != home.Path() && p.Complete() {
			for _, obj := range w.declared(p) {
				w.addMaker(obj, func(u types.Type) bool { return same(gocode.Indirect(u), t) }, false)
			}
		}
	}
}

func (w *walker) addMaker(obj types.Object, fits func(types.Type) bool, conversions bool) {
	switch obj := obj.(type) {
	case *types.Func:
		f := obj.Signature()
		if makes(f) && fits(f.Results().At(0).Type()) && !slices.Contains(w.funcs, obj) {
			w.funcs = append(w.funcs, obj)
			w.walkParams(f)
		}
	case *types.TypeName:
		t, ok := obj.Type().(*types.Named)
		if !conversions || !ok || t.TypeParams() != nil || types.IsInterface(t) {
			return
		}
		if gocode.Is[*types.Struct](t) && isOpaque(t) {
			return
		}
		for _, u := range []types.Type{t, types.NewPointer(t)} {
			if fits(u) && !slices.ContainsFunc(w.options, func(o types.Type) bool { return same(gocode.Indirect(o), t) }) {
				w.options = append(w.options, u)
				w.walk(t, input)
			}
		}
	}
}

// makes reports whether a function returns a value, and perhaps an error.
func makes(f *types.Signature) bool {
	r := f.Results()
	return f.TypeParams() == nil && (r.Len() == 1 || r.Len() == 2 && types.Identical(r.At(1).Type(), types.Universe.Lookup("error").Type()))
}

// isOpaque reports whether only a function or another type can make a value of a type.
func isOpaque(t types.Type) bool {
	switch u := t.Underlying().(type) {
	case *types.Signature:
		return true
	case *types.Interface:
		return u.NumMethods() > 0
	case *types.Struct:
		return !slices.ContainsFunc(slices.Collect(u.Fields()), (*types.Var).Exported)
	}
	return false
}
