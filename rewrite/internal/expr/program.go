package expr

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/rewrite/internal/glue"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Program is the code that expressions may refer to.
type Program struct {
	*module.Build
	Fset     *token.FileSet
	Packages []*Package // that are instrumented, and have their syntax
	Tests    []*Package // the variants of packages that have their test files
	Alone    bool       // whether only one package could be loaded

	// Source returns a package that is not instrumented, with the types of its function bodies. It returns
	// nil for the standard library. WithMethod returns the paths of the packages of the main module
	// that may declare a method. Both are nil if Alone is set.
	Source     func(path string) *packages.Package
	WithMethod func(name string) []string

	// NeedAll asks for all packages to have their syntax, for which the program may have to be planned again. It is nil
	// if Alone is set.
	NeedAll func()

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

// source returns a package whose functions can be looked into, or nil.
func (prog *Program) source(path string) *packages.Package {
	if p := prog.Package(path); p != nil {
		return p.Package
	}
	if prog.Source == nil {
		return nil
	}
	return prog.Source(path)
}

// home is like source, for the package or the tests that declare a function.
func (prog *Program) home(fn *types.Func) *packages.Package {
	for _, p := range prog.Tests {
		if p.Types == fn.Pkg() {
			return p.Package
		}
	}
	return prog.source(fn.Pkg().Path())
}

// inTestFile reports whether a test file declares a function.
func (prog *Program) inTestFile(fn *types.Func) bool {
	return strings.HasSuffix(prog.Fset.PositionFor(fn.Pos(), false).Filename, "_test.go")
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
