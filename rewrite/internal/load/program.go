package load

import (
	"cmp"
	"go/ast"
	"go/build/constraint"
	"go/token"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/edit"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Code is what was loaded. The passes read it, and add their edits to its packages and files.
type Code struct {
	*expr.Program
	Config *Config

	Pkgs     []*Package // to instrument; by imports, and then by path
	TestPkgs []*Package // test packages to hook or annotate, or whose tests report
	Sited    []*Package // that get sites and nothing else
	Seeded   []*Package // that are made deterministic and nothing else
	Sidecars []*Sidecar

	Declares  bool              // a package of it imports one of ijongo
	HasEvents bool              // a package of it has a harness of events, and go.mod makes that deterministic
	Versions  map[string]string // of the imported modules, by path
	linked    map[string]bool   // with Config.Harness, the packages in its binaries
	Serving   map[string]bool   // the packages in the modules of Programs
	Counted   map[string]bool   // those among sited that get only counters
	Order     map[string]int    // of all packages of Programs, each after its imports
	Harness   []string          // its own packages, as a stack trace names them

	Determinism      determinism
	ChangedConstants []manifest.ChangedConstant

	*typecheck.Sources
	Checker  *typecheck.Checker // that has given the packages their types
	Beyond   *beyond
	Restored restored

	// What loading and the passes have left out, or found wrong.
	Skipped []manifest.Skipped
	Faults  annot.Errors
}

func NewProgram(c *Config, fset *token.FileSet) *Code {
	return &Code{
		Program:  &expr.Program{Fset: fset},
		Config:   c,
		Sources:  &typecheck.Sources{Src: map[string][]byte{}},
		Versions: map[string]string{},
		Order:    map[string]int{},
		Serving:  map[string]bool{},
		Counted:  map[string]bool{},
	}
}

// A Package is a package to instrument, or one of test files.
type Package struct {
	*expr.Package
	Mod     *module.Module
	Files   []*File
	Foreign []*File           // excluded from this build
	lead    string            // of the names of added files, in front of the prefix
	Texts   map[string]string // of files that are added, by name and from the imports on
	Adds    []*Addition       // files of sidecars

	Places     string          // the text of the file that package determine adds, or ""
	PlacesNeed constraint.Expr // the version of Go for that file, or nil

	Part       *Part
	IsRestored bool // its part is from the cache

	PointsAtCounters bool
}

// A File is a Go file of a package.
type File struct {
	edit.Buffer
	Pkg     *Package
	Name    string // absolute
	Shown   string // as in the manifest, once a site has needed that
	AST     *ast.File
	Tok     *token.File
	Cgo     *ast.File       // what cgo made of it, which is the typed syntax; nil without cgo
	Header  string          // a build constraint that the copy has in front of the file
	omitted []*annot.Region // functions that sidecars exclude
	regions []*annot.Region // these, and what directives exclude
	Skipped string          // why the configuration leaves it out; empty if it does not
}

// Sidecar is an annotation file.
type Sidecar struct {
	*annot.Sidecar
	Unused string // why nothing of it has an effect; empty if it has
}

// Addition is a Go file that a sidecar adds to a package. It goes into the
// copy as it is.
type Addition struct {
	Line *annot.Add
	Src  []byte
	Ast  *ast.File
}

func NewPkg(p *packages.Package, m *module.Module) *Package {
	return &Package{Package: &expr.Package{Package: p}, Mod: m, Texts: map[string]string{}, Part: new(Part)}
}

// All returns every package that is edited.
func (prog *Code) All() []*Package {
	return slices.Concat(prog.Pkgs, prog.Sited, prog.Seeded, prog.TestPkgs)
}

// ByImports orders packages for their numbers. Those of the Programs come first, so that an edit of
// the harness leaves the Programs as they are.
func (prog *Code) ByImports(a, b *Package) int {
	return cmp.Compare(cmp.Or(prog.Order[a.ID], math.MaxInt), cmp.Or(prog.Order[b.ID], math.MaxInt))
}

func (prog *Code) Skip(name, reason string) {
	prog.Skipped = append(prog.Skipped, manifest.Skipped{File: prog.Show(name), Reason: reason})
}

func (prog *Code) PackageByPath(path string) *Package { return findPackage(prog.Pkgs, path) }

func findPackage(list []*Package, path string) *Package {
	for _, p := range list {
		if p.PkgPath == path {
			return p
		}
	}
	return nil
}

func LoadedOf(pkgs []*Package) []*packages.Package {
	return ordered.Map(pkgs, func(p *Package) *packages.Package { return p.Package.Package })
}

// FilesOf returns the files that packages have in this build.
func FilesOf(pkgs []*Package) (list []*File) {
	for _, p := range pkgs {
		list = append(list, p.Files...)
	}
	return list
}

// Edited are the files that text may be inserted into.
func (p *Package) Edited() []*File { return slices.Concat(p.Files, p.Foreign) }

// IsEdited reports whether the copy of a file differs from its original.
func (prog *Code) IsEdited(f *File) bool { return f.Edited() || prog.Checker.Overlay[f.Name] != nil }

func (p *Package) IsForeign(f *File) bool { return slices.Contains(p.Foreign, f) }

// Outside reports whether the test files of p are in a package of their own.
func (p *Package) Outside() bool { return strings.HasSuffix(p.Name, "_test") && p.PkgPath != p.ForTest }

// InCopy is where a file of the package's directory is in the copy.
func (p *Package) InCopy(base string) string { return p.Mod.InCopy(p.Folder, base) }

// Added is the name of a file that is added to the package.
func (p *Package) Added(name string) string { return p.lead + p.Prefix + name }

// AddedTest is the name of a file that is added to test files: those in a
// package and those outside of it share its directory.
func (p *Package) AddedTest(name string) string {
	if strings.HasSuffix(p.Name, "_test") {
		return p.Prefix + name + "x_test.go"
	}
	return p.Prefix + name + "in_test.go"
}

// AddName is the name of an added file of a sidecar in the directory of p.
func (p *Package) AddName(a *Addition) string { return p.Added("add_" + filepath.Base(a.Line.File)) }

// Function finds a function of p by the name that annot.FuncName gives it.
func (p *Package) Function(name string) (*File, *ast.FuncDecl) {
	for _, f := range p.Files {
		if fn := DeclOf(f.AST, name); fn != nil {
			return f, fn
		}
	}
	return nil, nil
}

func DeclOf(file *ast.File, name string) *ast.FuncDecl {
	for _, fn := range gocode.Funcs(file) {
		if annot.FuncName(fn) == name {
			return fn
		}
	}
	return nil
}

// Text returns the source of a node.
func (f *File) Text(n ast.Node) string {
	return string(f.Src[f.Tok.Offset(n.Pos()):f.Tok.Offset(n.End())])
}

// RegionAt is the excluded region around an offset, or nil.
func (f *File) RegionAt(offset int) *annot.Region {
	for _, r := range f.regions {
		if r.Contains(offset) {
			return r
		}
	}
	return nil
}

// Excluded reports whether a position is in one of the excluded regions.
func (f *File) Excluded(pos token.Pos) bool {
	return len(f.regions) > 0 && f.RegionAt(f.Tok.Offset(pos)) != nil
}

// Stale is the error of an anchor that matches nothing.
func (p *Package) Stale(pos token.Position, name string) *annot.Error {
	return annot.ErrorAt(pos, p.similar(name), "package %s has no function %s", p.PkgPath, name)
}

// similar names a function that may have been meant.
func (p *Package) similar(name string) string {
	base := name[strings.LastIndexByte(name, '.')+1:]
	for _, f := range p.Files {
		for _, fn := range gocode.Funcs(f.AST) {
			if strings.EqualFold(fn.Name.Name, base) {
				return "there is " + annot.FuncName(fn)
			}
		}
	}
	return ""
}

// ErrorsOf is a list of what may be nil.
func ErrorsOf(err *annot.Error) annot.Errors {
	if err == nil {
		return nil
	}
	return annot.Errors{err}
}

// Position returns where a node of the typed syntax is in the source.
func (prog *Code) Position(f *File, n ast.Node) token.Position {
	return prog.Fset.PositionFor(n.Pos(), f.Cgo != nil)
}

// Typed returns the syntax that was type-checked.
func (f *File) Typed() *ast.File { return cmp.Or(f.Cgo, f.AST) }

// AddedOnce is the name of an added file. The test files of a package and
// those outside of it have one each.
func (p *Package) AddedOnce(stem string) string {
	switch {
	case p.ForTest == "":
		return p.Added(stem + ".go")
	case p.Outside():
		return p.Added(stem + "_x_test.go")
	}
	return p.Added(stem + "_in_test.go")
}

// EnclosingName is the declared function around an offset.
func EnclosingName(f *File, offset int) string {
	if fn := annot.DeclAround(f.AST, f.Tok.Pos(offset)); fn != nil {
		return annot.FuncName(fn)
	}
	return "init"
}

func (f *File) IsOfHarness() bool {
	return gocode.IsTestFile(f.Name) || slices.ContainsFunc(f.AST.Imports, IsForHarnesses)
}

// Spot is a position in a function, which go/types knows by pos.
func (f *File) Spot(fn string, in ast.Node, pos token.Pos) expr.Spot {
	return expr.Spot{Package: f.Pkg.Package, File: f.Name, Source: f.AST, Typed: f.Typed(), Func: fn, In: in, Pos: pos}
}
