package change

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"
)

// lookups knows what may find a field or a method by its name when the program runs. To rename such a member changes
// what the program does, although it still compiles.
type lookups struct {
	fset       *token.FileSet
	renames    map[site]string // all pairs of names, also those that are no true renames
	interfaces []*types.Interface
	concrete   []types.Type // the named types that are no interfaces
	reflected  []types.Type // of the arguments that may be encoded
	literals   []string     // of strings
}

func newLookups(pkgs []*packages.Package, renames map[site]string) *lookups {
	l := &lookups{renames: renames}
	seen := map[*types.Package]bool{}
	var visit func(*types.Package)
	visit = func(p *types.Package) {
		if seen[p] {
			return
		}
		seen[p] = true
		for _, name := range p.Scope().Names() {
			if t, ok := p.Scope().Lookup(name).(*types.TypeName); ok {
				l.addType(t.Type())
			}
		}
		for _, q := range p.Imports() {
			visit(q)
		}
	}
	for _, p := range pkgs {
		l.fset = p.Fset
		visit(p.Types)
		for _, file := range p.Syntax {
			l.addFile(p.TypesInfo, file)
		}
	}
	return l
}

func (l *lookups) addType(t types.Type) {
	if i, ok := t.Underlying().(*types.Interface); ok {
		l.interfaces = append(l.interfaces, i)
	} else {
		l.concrete = append(l.concrete, t)
	}
}

func (l *lookups) addFile(info *types.Info, file *ast.File) {
	for n := range ast.Preorder(file) {
		switch n := n.(type) {
		case *ast.InterfaceType:
			if t := info.TypeOf(n); t != nil {
				l.addType(t)
			}
		case *ast.CallExpr:
			l.reflected = append(l.reflected, reflectedBy(info, n)...)
		case *ast.BasicLit:
			if n.Kind == token.STRING {
				l.literals = append(l.literals, n.Value)
			}
		}
	}
}

// withoutEncoding are packages that take any value, and neither store nor send its fields.
var withoutEncoding = []string{"container/heap", "container/list", "context", "errors", "fmt", "log", "log/slog", "sort", "sync", "sync/atomic", "testing"}

// reflectedBy returns the types of the arguments that a call passes as empty interfaces, as that of json.Marshal does.
func reflectedBy(info *types.Info, call *ast.CallExpr) (list []types.Type) {
	signature, ok := info.TypeOf(call.Fun).(*types.Signature)
	callee := typeutil.Callee(info, call)
	if _, isBuiltin := callee.(*types.Builtin); !ok || isBuiltin || signature.Params().Len() == 0 {
		return nil
	}
	if callee != nil && callee.Pkg() != nil && slices.Contains(withoutEncoding, callee.Pkg().Path()) {
		return nil
	}
	last := signature.Params().Len() - 1
	for i, arg := range call.Args {
		param := signature.Params().At(min(i, last)).Type()
		if rest, ok := param.(*types.Slice); ok && signature.Variadic() && i >= last {
			param = rest.Elem()
		}
		if face, ok := param.Underlying().(*types.Interface); ok && face.Empty() && info.TypeOf(arg) != nil {
			list = append(list, info.TypeOf(arg))
		}
	}
	return list
}

// contains reports whether a type is one that matches, or leads to one through pointers and elements. With fields it
// also follows the fields that an encoder sees.
func contains(t types.Type, matches func(*types.TypeName) bool, fields bool) bool {
	seen := map[*types.Named]bool{}
	var visit func(types.Type) bool
	visit = func(t types.Type) bool {
		switch t := t.(type) {
		case *types.Alias:
			return matches(t.Obj()) || visit(t.Rhs())
		case *types.Named:
			if seen[t] {
				return false
			}
			seen[t] = true
			return matches(t.Obj()) || slices.ContainsFunc(slices.Collect(t.TypeArgs().Types()), visit) || visit(t.Underlying())
		case *types.Map:
			return visit(t.Key()) || visit(t.Elem())
		case interface{ Elem() types.Type }:
			return visit(t.Elem())
		case *types.Struct:
			return fields && slices.ContainsFunc(slices.Collect(t.Fields()), func(f *types.Var) bool {
				return (f.Exported() || f.Embedded()) && visit(f.Type())
			})
		}
		return false
	}
	return visit(t)
}

// standardMethod matches the methods that libraries look for with interfaces that their export data need not have.
var standardMethod = regexp.MustCompile(`^((Unm|M)arshal\w*|Gob(En|De)code|Append(Text|Binary)|(Go)?String|Error|Format|Unwrap|Is|As|` +
	`Timeout|Temporary|Close(Read|Write)?|Flush|Hijack|ReadFrom|WriteTo|Scan|(Log)?Value|IsZero)$`)

// isTrue reports whether nothing can find a renamed member of a type by its old or its new name.
func (l *lookups) isTrue(r rename, owner *types.TypeName) bool {
	if token.IsExported(r.old) && l.isQuoted(r.old) || token.IsExported(r.name) && l.isQuoted(r.name) {
		return false
	}
	member, _, _ := types.LookupFieldOrMethod(owner.Type(), true, owner.Pkg(), r.name)
	method, isMethod := member.(*types.Func)
	if !isMethod {
		return !token.IsExported(r.old) && !token.IsExported(r.name) || !l.isEncoded(owner)
	}
	if standardMethod.MatchString(r.old) || standardMethod.MatchString(r.name) {
		return false
	}
	// A method with one of the two names that has not been renamed in the same way is matched differently now.
	isLeftBehind := func(t types.Type) bool {
		return slices.ContainsFunc([]string{r.old, r.name}, func(name string) bool {
			m := methodOf(t, owner.Pkg(), name)
			return m != nil && l.renames[siteOf(l.fset, m)] != r.old && hasSameArity(m, method.Signature().Params().Len(), method.Signature().Results().Len())
		})
	}
	if face, ok := owner.Type().Underlying().(*types.Interface); ok {
		return !slices.ContainsFunc(l.concrete, func(t types.Type) bool { return isLeftBehind(t) && l.hasOthers(t, face, r.name) })
	}
	return !slices.ContainsFunc(l.interfaces, func(face *types.Interface) bool {
		return isLeftBehind(face) && l.hasOthers(owner.Type(), face, r.old)
	})
}

// wasAskedFor reports whether a type may have had a removed method for an interface.
func (l *lookups) wasAskedFor(owner *types.TypeName, fn *ast.FuncDecl) bool {
	name := fn.Name.Name
	return standardMethod.MatchString(name) || fn.Name.IsExported() && l.isQuoted(name) || slices.ContainsFunc(l.interfaces, func(face *types.Interface) bool {
		m := methodOf(face, owner.Pkg(), name)
		return m != nil && hasSameArity(m, fn.Type.Params.NumFields(), fn.Type.Results.NumFields()) && l.hasOthers(owner.Type(), face, name)
	})
}

// hasOthers reports whether a type has the methods of an interface apart from one, under their old or new names.
func (l *lookups) hasOthers(t types.Type, face *types.Interface, apart string) bool {
	for m := range face.Methods() {
		names := []string{m.Name(), l.renames[siteOf(l.fset, m)]}
		for at, old := range l.renames {
			if old == m.Name() {
				names = append(names, at.name)
			}
		}
		if m.Name() != apart && !slices.ContainsFunc(names, func(name string) bool { return methodOf(t, m.Pkg(), name) != nil }) {
			return false
		}
	}
	return true
}

func methodOf(t types.Type, pkg *types.Package, name string) *types.Func {
	obj, _, _ := types.LookupFieldOrMethod(t, true, pkg, name)
	method, _ := obj.(*types.Func)
	return method
}

// hasSameArity stands in for a comparison of signatures, which a removed method and a generic one do not allow.
func hasSameArity(m *types.Func, params, results int) bool {
	return m.Signature().Params().Len() == params && m.Signature().Results().Len() == results
}

// isQuoted reports whether a string may name a member, as "Store.Get" does for package rpc, and "{{.Term}}" in a template.
func (l *lookups) isQuoted(name string) bool {
	selected := regexp.MustCompile(`^.(\w+\.)?` + name + `.$|\{\{[^}]*\.` + name + `\b`)
	return slices.ContainsFunc(l.literals, func(text string) bool { return strings.Contains(text, name) && selected.MatchString(text) })
}

// isEncoded reports whether a struct has tags, or is passed to a function that may encode it.
func (l *lookups) isEncoded(owner *types.TypeName) bool {
	if s, ok := owner.Type().Underlying().(*types.Struct); ok {
		for i := range s.NumFields() {
			if s.Tag(i) != "" {
				return true
			}
		}
	}
	isOwner := func(t *types.TypeName) bool { return siteOf(l.fset, t) == siteOf(l.fset, owner) }
	return slices.ContainsFunc(l.reflected, func(t types.Type) bool { return contains(t, isOwner, true) })
}
