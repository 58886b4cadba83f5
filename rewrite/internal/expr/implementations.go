package expr

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/rewrite/module"
)

// implementations looks into the methods that a call of an interface's method
// may reach. All of them are known only in a program, and of an interface that
// other packages cannot name or cannot implement.
func (r reader) implementations(method *types.Func) bool {
	if r.prog.elsewhere(method.Pkg().Path()) {
		return true
	}
	if known, ok := r.prog.reads[method]; ok {
		return known
	}
	known := r.prog.closed(method) && r.allRead(method)
	if r.prog.reads == nil {
		r.prog.reads = map[*types.Func]bool{}
	}
	r.prog.reads[method] = known
	return known
}

// closed reports whether only the module, and what it imports, can
// provide the values of the interface that a method belongs to. Tests can
// where they declare a method of that name.
func (prog *Program) closed(method *types.Func) bool {
	if prog.inTestFile(method) {
		return true
	}
	p := prog.home(method)
	if p == nil {
		return false
	}
	t := method.Signature().Recv().Type()
	iface, ok := t.Underlying().(*types.Interface)
	return ok && (p.Name == "main" || ownOnly(t, iface)) && !prog.inTests(p, method.Name())
}

// ownOnly reports whether other packages cannot name an interface, or cannot
// implement it.
func ownOnly(t types.Type, iface *types.Interface) bool {
	for m := range iface.Methods() {
		if !m.Exported() {
			return true
		}
	}
	named, ok := types.Unalias(t).(*types.Named)
	return ok && !named.Obj().Exported()
}

// inTests reports whether a test file in the directory of p has a method of that
// name, or cannot be parsed.
func (prog *Program) inTests(p *packages.Package, method string) bool {
	names, err := module.Sources(p.Dir, "_test.go")
	if err != nil {
		return true
	}
	for _, name := range names {
		f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			return true
		}
		for _, d := range f.Decls {
			if fn, ok := d.(*ast.FuncDecl); ok && fn.Recv != nil && fn.Name.Name == method {
				return true
			}
		}
	}
	return false
}

// allRead reports whether there are implementations and all of them only read.
func (r reader) allRead(method *types.Func) bool {
	iface := method.Signature().Recv().Type().Underlying().(*types.Interface)
	found := r.prog.Alone
	for _, obj := range r.prog.candidates(method) {
		if impl := methodOf(obj, iface, method.Name()); impl != nil {
			if found = true; !r.function(impl) {
				return false
			}
		}
	}
	return found
}

// candidates returns the declarations of the packages that may provide a value of a closed interface.
func (prog *Program) candidates(method *types.Func) (list []types.Object) {
	if prog.NeedAll != nil {
		prog.NeedAll()
	}
	home := prog.home(method)
	providers := []*packages.Package{home}
	for _, p := range prog.Tests {
		if prog.inTestFile(method) && p.ForTest == home.ForTest {
			providers = append(providers, p.Package)
		}
	}
	if importable := home.Name != "main" && !prog.inTestFile(method); importable {
		for _, p := range prog.Packages {
			providers = append(providers, p.Package)
		}
		if prog.WithMethod != nil && method.Exported() {
			for _, path := range prog.WithMethod(method.Name()) {
				if p := prog.source(path); p != nil {
					providers = append(providers, p)
				}
			}
		}
	}
	below := map[string]*types.Package{}
	for _, p := range providers {
		imported(p.Types, below)
	}
	for path, p := range below {
		if own := prog.Package(path); own != nil && !slices.Contains(providers, own.Package) {
			providers = append(providers, own.Package)
		}
		for _, name := range p.Scope().Names() {
			list = append(list, p.Scope().Lookup(name))
		}
	}
	for _, p := range providers {
		for _, obj := range p.TypesInfo.Defs { // with the types that functions declare
			list = append(list, obj)
		}
	}
	return list
}

// imported collects the packages below p.
func imported(p *types.Package, found map[string]*types.Package) {
	for _, dep := range p.Imports() {
		if found[dep.Path()] == nil {
			found[dep.Path()] = dep
			imported(dep, found)
		}
	}
}

// methodOf is the method of a declared type that has all methods of an
// interface. Types are compared as text: another load has other objects.
func methodOf(obj types.Object, iface *types.Interface, name string) *types.Func {
	tn, ok := obj.(*types.TypeName)
	if !ok || types.IsInterface(tn.Type()) {
		return nil
	}
	var impl *types.Func
	for m := range iface.Methods() {
		have, _, _ := types.LookupFieldOrMethod(tn.Type(), true, m.Pkg(), m.Name())
		fn, ok := have.(*types.Func)
		if !ok || !isGeneric(tn.Type()) && shape(fn) != shape(m) {
			return nil
		}
		if m.Name() == name {
			impl = fn
		}
	}
	return impl
}

// isGeneric reports whether a type has parameters, so that the types of its
// methods are not known yet.
func isGeneric(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	return ok && named.TypeParams().Len() > 0
}

// shape is the type of a method without the names of parameters.
func shape(fn *types.Func) string {
	sig := fn.Signature()
	text := fmt.Sprint(sig.Variadic())
	for _, list := range []*types.Tuple{sig.Params(), sig.Results()} {
		text += ";"
		for v := range list.Variables() {
			text += types.TypeString(v.Type(), nil) + ","
		}
	}
	return text
}
