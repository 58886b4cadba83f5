package expr

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/rewrite/glue"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Program is the code that expressions may refer to.
type Program struct {
	*module.Build
	Fset     *token.FileSet
	Packages []*Package // that are instrumented
	Alone    bool       // whether only one package could be loaded

	reads map[*types.Func]bool // whether all implementations of a method only read
}

// A Package is one that text is inserted into.
type Package struct {
	*packages.Package
	glue.Names
	Folder string
	Hide   bool       // its annotations are hidden from the race detector
	refs   references // nil until asked for
}

// Package finds an instrumented package, or nil.
func (prog *Program) Package(path string) *Package {
	for _, p := range prog.Packages {
		if p.PkgPath == path {
			return p
		}
	}
	return nil
}

// elsewhere reports whether nothing is known of a package because only one was
// loaded. The standard library is never looked into.
func (prog *Program) elsewhere(path string) bool {
	if !prog.Alone || prog.Package(path) != nil {
		return false
	}
	first, _, _ := strings.Cut(path, "/")
	return strings.Contains(first, ".") || path == prog.Main.Path || strings.HasPrefix(path, prog.Main.Path+"/")
}

// A Spot is where an expression will stand.
type Spot struct {
	Package *Package
	File    string    // its name
	Source  *ast.File // as written
	Typed   *ast.File // as type-checked: with cgo, what that has made of it
	Func    string    // the declared function around it, as annot.FuncName has it
	In      ast.Node  // the function around it, declared or literal
	Pos     token.Pos // where names are looked up, in typed syntax
}

// cgo reports whether the file uses cgo.
func (at *Spot) cgo() bool { return at.Typed != at.Source }

// references are what the package-level declarations of a package refer to:
// the graph that decides in which order variables are initialised.
type references map[types.Object][]types.Object
