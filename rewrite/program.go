package rewrite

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
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite/covergroup"
	"github.com/ijongo/ijongo/rewrite/dictionary"
	"github.com/ijongo/ijongo/rewrite/internal/edit"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/mutant"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// program is what was loaded, and what is planned for it.
type program struct {
	*expr.Program
	cfg       *Config
	pkgs      []*pkg // by imports, and then by path
	tests     []*pkg // test packages to hook or annotate, or whose tests report
	sited     []*pkg // that get sites and nothing else
	seeded    []*pkg // that are made deterministic and nothing else
	declares  bool   // a package of it imports one of ijongo
	hasEvents bool   // a package of it has a harness of events, and go.mod makes that deterministic
	sidecars  []*sidecar
	versions  map[string]string // of the imported modules, by path
	linked    map[string]bool   // with Config.Harness, the packages in its binaries
	serving   map[string]bool   // the packages in the modules of Programs
	counted   map[string]bool   // those among sited that get only counters
	order     map[string]int    // of all packages of Programs, each after its imports
	harness   []string          // its own packages, as a stack trace names them

	counters    []*cover.Edge
	unguiding   int // the first counters, which are in sited packages
	determinism determinism
	causes      []Cause
	mutants     []mutant.Mutant
	mutantID    int // of the first annotation that they report to
	changed     map[function]bool
	annotations *annotations
	suspicions  suspicions
	adopted     []*Directive // what the code says to other tools
	sites       []probe.Site
	entries     int  // the first sites, which may stand in for annotations
	standsIn    bool // they do
	guessed     bool // all groups are suggestions
	watches     []*watch
	groups      *covergroup.Set
	words       dictionary.Dictionary
	constants   dictionary.Constants
	skipped     []Skipped
	parsed      []parsed
	faults      annot.Errors
	copy        *module.Copy
	completed   bool // whether what is edited and added is in the copy

	*sources
	checker *checker // that has given the packages their types
	beyond  *beyond

	restored       restored
	restoredGroups []covergroup.Info

	changedConstants []ChangedConstant

	unsuggested *annot.Error // why all suggestions were dropped, or nil
}

// pkg is a package to instrument, or one of test files.
type pkg struct {
	*expr.Package
	mod     *module.Module
	files   []*file
	foreign []*file                // excluded from this build
	lead    string                 // of the names of added files, in front of the prefix
	texts   map[string]string      // of files that are added, by name and from the imports on
	adds    []*addition            // files of sidecars
	linked  map[*watch]bool        // watches of other packages that are called
	forbids map[*ast.TypeSpec]bool // types whose own group has a clause never

	places     string          // the text of the file that package determine adds, or ""
	placesNeed constraint.Expr // the version of Go for that file, or nil

	part       *part
	isRestored bool // its part is from the cache

	pointsAtCounters bool
	watches          int
}

// file is a Go file of a package.
type file struct {
	edit.Buffer
	pkg      *pkg
	name     string // absolute
	shown    string // as in the manifest, once a site has needed that
	ast      *ast.File
	tok      *token.File
	cgo      *ast.File           // what cgo made of it, which is the typed syntax; nil without cgo
	replaced []*ast.SelectorExpr // uses of random functions
	drawn    map[ast.Expr]bool   // generators that are replaced
	quiet    []ast.Stmt          // that run only for a timeline
	header   string              // a build constraint that the copy has in front of the file
	omitted  []*annot.Region     // functions that sidecars exclude
	regions  []*annot.Region     // these, and what directives exclude
	changed  []ast.Node          // with Config.Mutants, what Config.Before lacks
	skipped  string              // why the configuration leaves it out; empty if it does not
}

// sidecar is an annotation file.
type sidecar struct {
	*annot.Sidecar
	unused string // why nothing of it has an effect; empty if it has
}

// addition is a Go file that a sidecar adds to a package. It goes into the
// copy as it is.
type addition struct {
	line *annot.Add
	src  []byte
	ast  *ast.File
}

// A watch evaluates a directive after every write to a field. Its code is a
// function that is added after the declaration of the type, where the names
// of the package are seen as its file sees them; the writes call it with a
// pointer to the struct.
type watch struct {
	pkg    *pkg
	typ    string
	fields []string
	number int
	call   string // name of the function in its own package, which exports it
	pos    token.Position
	writes int
	check  bool // it can fail a run
	inTest bool // a test file declares the type
	unseen int  // writes that it cannot follow
}

// parsed is a file that was searched for directives.
type parsed struct {
	ast *ast.File
	src []byte
}

func newProgram(c *Config, fset *token.FileSet) *program {
	return &program{
		Program:     &expr.Program{Fset: fset},
		cfg:         c,
		sources:     &sources{src: map[string][]byte{}},
		versions:    map[string]string{},
		order:       map[string]int{},
		serving:     map[string]bool{},
		counted:     map[string]bool{},
		changed:     map[function]bool{},
		annotations: newAnnotations(),
		groups:      covergroup.NewSet(),
	}
}

func newPkg(p *packages.Package, m *module.Module) *pkg {
	return &pkg{Package: &expr.Package{Package: p}, mod: m, texts: map[string]string{}, forbids: map[*ast.TypeSpec]bool{}, part: new(part)}
}

// all returns every package that is edited.
func (prog *program) all() []*pkg {
	return slices.Concat(prog.pkgs, prog.sited, prog.seeded, prog.tests)
}

// byImports orders packages for their numbers. Those of the Programs come first, so that an edit of
// the harness leaves the Programs as they are.
func (prog *program) byImports(a, b *pkg) int {
	return cmp.Compare(cmp.Or(prog.order[a.ID], math.MaxInt), cmp.Or(prog.order[b.ID], math.MaxInt))
}

func (prog *program) skip(name, reason string) {
	prog.skipped = append(prog.skipped, Skipped{File: prog.Show(name), Reason: reason})
}

func (prog *program) packageByPath(path string) *pkg { return findPackage(prog.pkgs, path) }

func findPackage(list []*pkg, path string) *pkg {
	for _, p := range list {
		if p.PkgPath == path {
			return p
		}
	}
	return nil
}

func loadedOf(pkgs []*pkg) []*packages.Package {
	return ordered.Map(pkgs, func(p *pkg) *packages.Package { return p.Package.Package })
}

// filesOf returns the files that packages have in this build.
func filesOf(pkgs []*pkg) (list []*file) {
	for _, p := range pkgs {
		list = append(list, p.files...)
	}
	return list
}

// edited are the files that text may be inserted into.
func (p *pkg) edited() []*file { return slices.Concat(p.files, p.foreign) }

// isEdited reports whether the copy of a file differs from its original.
func (prog *program) isEdited(f *file) bool { return f.Edited() || prog.checker.overlay[f.name] != nil }

func (p *pkg) isForeign(f *file) bool { return slices.Contains(p.foreign, f) }

// outside reports whether the test files of p are in a package of their own.
func (p *pkg) outside() bool { return strings.HasSuffix(p.Name, "_test") && p.PkgPath != p.ForTest }

// inCopy is where a file of the package's directory is in the copy.
func (p *pkg) inCopy(base string) string { return p.mod.InCopy(p.Folder, base) }

// added is the name of a file that is added to the package.
func (p *pkg) added(name string) string { return p.lead + p.Prefix + name }

// addedTest is the name of a file that is added to test files: those in a
// package and those outside of it share its directory.
func (p *pkg) addedTest(name string) string {
	if strings.HasSuffix(p.Name, "_test") {
		return p.Prefix + name + "x_test.go"
	}
	return p.Prefix + name + "in_test.go"
}

// addName is the name of an added file of a sidecar in the directory of p.
func (p *pkg) addName(a *addition) string { return p.added("add_" + filepath.Base(a.line.File)) }

// function finds a function of p by the name that annot.FuncName gives it.
func (p *pkg) function(name string) (*file, *ast.FuncDecl) {
	for _, f := range p.files {
		if fn := declOf(f.ast, name); fn != nil {
			return f, fn
		}
	}
	return nil, nil
}

func declOf(file *ast.File, name string) *ast.FuncDecl {
	for _, fn := range gocode.Funcs(file) {
		if annot.FuncName(fn) == name {
			return fn
		}
	}
	return nil
}

// text returns the source of a node.
func (f *file) text(n ast.Node) string {
	return string(f.Src[f.tok.Offset(n.Pos()):f.tok.Offset(n.End())])
}

// regionAt is the excluded region around an offset, or nil.
func (f *file) regionAt(offset int) *annot.Region {
	for _, r := range f.regions {
		if r.Contains(offset) {
			return r
		}
	}
	return nil
}

// excluded reports whether a position is in one of the excluded regions.
func (f *file) excluded(pos token.Pos) bool {
	return len(f.regions) > 0 && f.regionAt(f.tok.Offset(pos)) != nil
}

// stale is the error of an anchor that matches nothing.
func (p *pkg) stale(pos token.Position, name string) *annot.Error {
	return annot.ErrorAt(pos, p.similar(name), "package %s has no function %s", p.PkgPath, name)
}

// similar names a function that may have been meant.
func (p *pkg) similar(name string) string {
	base := name[strings.LastIndexByte(name, '.')+1:]
	for _, f := range p.files {
		for _, fn := range gocode.Funcs(f.ast) {
			if strings.EqualFold(fn.Name.Name, base) {
				return "there is " + annot.FuncName(fn)
			}
		}
	}
	return ""
}

// errorsOf is a list of what may be nil.
func errorsOf(err *annot.Error) annot.Errors {
	if err == nil {
		return nil
	}
	return annot.Errors{err}
}
