package violated

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A symbol identifies a function or a variable of a package, in each variant of that package. All methods with one
// name have one symbol, without a path, because a call through an interface may reach any of them.
type symbol struct{ path, name string }

// implicit stands for the code that may run although nothing refers to it.
var implicit symbol

// A declaration is the code of a symbol.
type declaration struct {
	ast.Node
	*types.Info
}

type program map[symbol][]declaration

// Find returns, for each fuzz function, regular expressions for the names of the checks that it may report, and its
// outline. It leaves out what is empty.
func Find(list []*packages.Package) (map[string][]string, map[string]Outline) {
	p := program{}
	for _, pkg := range list {
		for _, file := range pkg.Syntax {
			p.add(pkg, file)
		}
	}
	all, outlines := map[string][]string{}, map[string]Outline{}
	for s := range p {
		if !strings.HasPrefix(s.name, "Fuzz") {
			continue
		}
		code := p.reach(s)
		names := append(all[s.name], namesIn(code)...) // several packages may have a function of this name
		if len(names) > 0 {
			all[s.name] = ordered.Distinct(names)
		}
		outline := outlines[s.name]
		if p.outline(&outline, s, code); !outline.isZero() {
			outlines[s.name] = outline
		}
	}
	return all, outlines
}

func (p program) add(pkg *packages.Package, file *ast.File) {
	note := func(s symbol, n ast.Node) { p[s] = append(p[s], declaration{n, pkg.TypesInfo}) }
	for _, decl := range file.Decls {
		switch d := decl.(type) {
		case *ast.FuncDecl:
			name := d.Name.Name
			isEntryPoint := name == "init" || name == "main" || name == "TestMain"
			isExportedMethod := d.Recv != nil && d.Name.IsExported() // a dependency may call it through an interface
			switch {
			case isEntryPoint || isExportedMethod:
				note(implicit, d)
			case d.Recv != nil:
				note(symbol{name: name}, d)
			default:
				note(symbol{pkg.PkgPath, name}, d)
			}
		case *ast.GenDecl:
			for spec := range gocode.Nodes[*ast.ValueSpec](d) {
				for _, name := range spec.Names {
					note(symbol{pkg.PkgPath, name.Name}, spec)
				}
			}
		}
	}
}

// reach returns the declarations of root, of the implicit code, and of all that they refer to, directly or indirectly.
func (p program) reach(root symbol) []declaration {
	reached := slices.Concat(p[implicit], p[root])
	seen := map[symbol]bool{implicit: true, root: true}
	for i := 0; i < len(reached); i++ {
		for id := range gocode.Nodes[*ast.Ident](reached[i].Node) {
			s, hasCode := symbolOf(reached[i].Uses[id])
			if hasCode && !seen[s] {
				seen[s] = true
				reached = append(reached, p[s]...)
			}
		}
	}
	return reached
}

// symbolOf returns the symbol of a function or a global variable. It returns false for any other object.
func symbolOf(object types.Object) (symbol, bool) {
	switch o := object.(type) {
	case *types.Func:
		if o.Signature().Recv() != nil {
			return symbol{name: o.Name()}, true
		}
		return symbol{o.Pkg().Path(), o.Name()}, true
	case *types.Var:
		if o.Pkg() != nil && o.Parent() == o.Pkg().Scope() {
			return symbol{o.Pkg().Path(), o.Name()}, true
		}
	}
	return symbol{}, false
}
