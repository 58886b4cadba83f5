package change

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A speller gives each identifier of today's code the text that would have meant the same object in the base. So code is
// unchanged only if its text is the same after that: s.mu.RLock() keeps its name when another method has been renamed
// from Lock to RLock, and thus differs from s.mu.Lock().
type speller struct {
	pkg     *packages.Package
	renames map[site]string     // the old names
	removed map[string]bool     // the names that the package no longer declares
	olds    map[string][]string // the new names, by the old ones
	old     *ast.File           // whose imports count; nil if the code is new
}

// other is a spelling that no old code has.
func other(id *ast.Ident) string { return id.Name + "'" }

// spell returns the identifiers in some nodes whose text would have been another, by their positions.
func (sp *speller) spell(nodes ...ast.Node) map[token.Pos]string {
	spelled := map[token.Pos]string{}
	if sp.pkg == nil {
		return spelled
	}
	for _, root := range nodes {
		selectors := map[*ast.Ident]*ast.SelectorExpr{}
		for n := range ast.Preorder(root) {
			switch n := n.(type) {
			case *ast.SelectorExpr:
				selectors[n.Sel] = n
			case *ast.Ident:
				if text := sp.oldText(n, selectors[n]); text != n.Name {
					spelled[n.Pos()] = text
				}
			}
		}
	}
	return spelled
}

// oldText spells an identifier, which sel selects unless that is nil.
func (sp *speller) oldText(id *ast.Ident, sel *ast.SelectorExpr) string {
	info := sp.pkg.TypesInfo
	obj := info.ObjectOf(id)
	if imported, ok := obj.(*types.PkgName); ok && sp.old != nil {
		return importedAs(sp.old, imported.Imported(), id)
	}
	if _, isDeclared := info.Defs[id]; isDeclared && obj == nil { // the variable of a type switch
		if old := sp.renames[siteAt(sp.pkg.Fset, id.Pos(), id.Name)]; old != "" {
			return old
		}
	}
	if old := sp.oldName(obj); old != "" {
		return old
	}
	if isUncovered := obj != nil && obj.Parent() == types.Universe && sp.removed[id.Name]; isUncovered {
		return other(id)
	}
	for _, name := range sp.olds[id.Name] {
		if sp.meantRenamed(id, sel, name) {
			return other(id)
		}
	}
	return id.Name
}

// oldName returns the name that an object had, or "" if it has not been renamed.
func (sp *speller) oldName(obj types.Object) string {
	if field, ok := obj.(*types.Var); ok && field.Embedded() { // it is called as its type is
		if named, ok := gocode.Indirect(field.Type()).(*types.Named); ok && named.Obj().Name() == field.Name() {
			obj = named.Obj()
		}
	}
	if obj == nil {
		return ""
	}
	return sp.renames[siteOf(sp.pkg.Fset, obj)]
}

func siteOf(fset *token.FileSet, obj types.Object) site { return siteAt(fset, obj.Pos(), obj.Name()) }

// meantRenamed reports whether an identifier, which has kept its text, used to mean the object that is now called name.
func (sp *speller) meantRenamed(id *ast.Ident, sel *ast.SelectorExpr, name string) bool {
	info, own := sp.pkg.TypesInfo, sp.pkg.Types
	if sel != nil {
		s := info.Selections[sel]
		if s == nil {
			return false
		}
		renamed, _, _ := types.LookupFieldOrMethod(s.Recv(), true, own, name)
		return sp.oldName(renamed) == id.Name
	}
	scope := own.Scope().Innermost(id.Pos())
	if scope == nil || info.Defs[id] != nil {
		return false
	}
	home, renamed := scope.LookupParent(name, id.Pos())
	if sp.oldName(renamed) != id.Name {
		return false
	}
	obj := info.Uses[id]
	if obj == nil {
		return true
	}
	for s := obj.Parent(); s != nil; s = s.Parent() {
		if s == home { // obj is declared further in, and has hidden the old name too
			return false
		}
	}
	isFieldKey := obj.Parent() == nil
	return !isFieldKey
}

// importedAs returns the name under which a file imports the package that id stands for.
func importedAs(file *ast.File, pkg *types.Package, id *ast.Ident) string {
	switch i := slices.IndexFunc(file.Imports, func(spec *ast.ImportSpec) bool { return gocode.ImportPath(spec) == pkg.Path() }); {
	case i < 0:
		return other(id)
	case file.Imports[i].Name != nil:
		return file.Imports[i].Name.Name
	}
	return pkg.Name()
}
