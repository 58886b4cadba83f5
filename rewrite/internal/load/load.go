package load

import (
	"context"
	"fmt"
	"go/ast"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A loader fills a program.
type loader struct {
	*Code
}

// typed returns the selected packages with syntax and types, and what has given them those.
// It shares them with c.Loaded only if they will stay as they are.
func (c *Config) typed(ctx context.Context, sel *selection, willChange bool) ([]*packages.Package, *typecheck.Checker, error) {
	others := slices.Concat(sel.others, sel.sited, sel.seeded)
	if c.Loaded != nil && len(sel.tested) == 0 && !willChange {
		if list, ok := c.Loaded.Pick(slices.Concat(sel.Roots, others)); ok {
			return list, c.Loaded.Checker, nil
		}
	}
	k := typecheck.NewChecker(c.Compiler, c.Dir)
	k.Merge(sel.Listed)
	k.Restored = sel.restored
	roots := ordered.Filter(sel.matched, func(p *packages.Package) bool { return !isTest(p) || slices.Contains(sel.tested, p.ForTest) })
	roots = k.Want(roots)
	var missing []string // only their variants for a test are listed
	for _, path := range others {
		if p := k.ByID[path]; p != nil {
			roots = append(roots, k.Want([]*packages.Package{p})...)
		} else {
			missing = append(missing, path)
		}
	}
	rest, err := k.List(ctx, missing)
	if err != nil {
		return nil, nil, err
	}
	if errs := typecheck.LoadErrors(roots); len(errs) > 0 {
		return nil, nil, errs
	}
	return slices.Concat(roots, rest), k, k.Check(ctx)
}

// checked are the packages of a selection with their types. A second plan for guesses uses them again.
type checked struct {
	Selection *selection
	List      []*packages.Package
	checker   *typecheck.Checker
	Constants []*ConstLine
}

// loadTyped gives the program the selected packages.
func (ld *loader) loadTyped(ctx context.Context, sel *selection) error {
	if c := ld.Config; c.Checked == nil || !c.Checked.Selection.equal(sel) {
		list, k, err := c.typed(ctx, sel, ld.hasConstLines())
		if err != nil {
			return err
		}
		constants, err := ld.changeConstants(ctx, k, list)
		if err != nil {
			return err
		}
		c.Checked = &checked{sel, list, k, constants}
	}
	loaded, k := ld.Config.Checked.List, ld.Config.Checked.checker
	ld.Fset, ld.Sources, ld.Checker = k.Fset, k.Sources, k
	ld.Beyond = &beyond{ctx: ctx, prog: ld.Code, typed: map[string]*packages.Package{}}
	ld.Source = ld.Beyond.Source
	ld.WithMethod = ld.Beyond.withMethod
	ld.NeedAll = func() { ld.Couple(ld.All()...) }
	for _, lp := range loaded {
		p := NewPkg(lp, ld.Holding(lp.Module.Path, lp.Module.Version, replacement(lp.Module), lp.Module.Dir))
		if p.Hide = ld.Config.Hide; ld.Config.KnowsBinaries() {
			p.linkNumbers()
		}
		if restored := ld.Restored.parts[p.ID]; restored != nil {
			p.Part, p.IsRestored = restored, true
		}
		if err := ld.open(p); err != nil {
			return err
		}
		switch {
		case lp.ForTest != "":
			ld.TestPkgs = append(ld.TestPkgs, p)
			ld.Tests = append(ld.Tests, p.Package)
		case slices.Contains(sel.sited, lp.PkgPath):
			ld.Sited = append(ld.Sited, p)
		case slices.Contains(sel.seeded, lp.PkgPath):
			ld.Seeded = append(ld.Seeded, p)
		default:
			ld.Pkgs = append(ld.Pkgs, p)
			if !p.IsRestored {
				ld.Packages = append(ld.Packages, p.Package)
			}
		}
	}
	return nil
}

// open finds the directory of p, and reads its files unless it is restored.
func (ld *loader) open(p *Package) error {
	p.Folder = p.Dir
	if len(p.GoFiles) > 0 {
		p.Folder = filepath.Dir(p.GoFiles[len(p.GoFiles)-1])
	}
	if p.IsRestored {
		return nil
	}
	if err := ld.openFiles(p); err != nil {
		return err
	}
	if p.ForTest == "" {
		if err := ld.openForeign(p); err != nil {
			return err
		}
	}
	return p.chooseNames()
}

// openFiles finds syntax and source of the files of p: in a test variant the
// test files only.
func (ld *loader) openFiles(p *Package) error {
	compiled := map[string]*ast.File{}
	for _, f := range p.Syntax {
		compiled[ld.Fset.File(f.FileStart).Name()] = f
	}
	for _, name := range p.GoFiles {
		if p.ForTest != "" && !gocode.IsTestFile(name) {
			continue
		}
		f := &File{Pkg: p, Name: name, AST: compiled[name], Src: ld.Src[name]}
		if f.AST == nil { // cgo compiles a translation of it
			src, err := os.ReadFile(name)
			if err != nil {
				return err
			}
			f.Src = src
			if f.AST, err = ld.Parse(ld.Fset, name, src); err != nil {
				return err
			}
		}
		f.Tok = ld.Fset.File(f.AST.FileStart)
		f.Cgo = translation(ld.Fset, p.Syntax, f)
		p.Files = append(p.Files, f)
	}
	return nil
}

// translation finds what cgo made of a file: its line directives name it.
func translation(fset *token.FileSet, syntax []*ast.File, f *File) *ast.File {
	for _, g := range syntax {
		if g != f.AST && fset.File(g.FileStart).Name() != f.Name && fset.Position(g.Package).Filename == f.Name {
			return g
		}
	}
	return nil
}

// chooseNames finds a prefix for added names that occurs in no Go file of the
// folder, so that it can clash with no name in any scope or build, and a lead
// that sorts the added files before all others.
func (p *Package) chooseNames() error {
	names, err := module.Sources(p.Folder, ".go")
	if err != nil {
		return err
	}
	var all strings.Builder
	for _, name := range names {
		src, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		all.Write(src)
		all.WriteString(" " + filepath.Base(name) + " ")
	}
	text := strings.ToLower(all.String())
	p.Prefix = "ijongo_"
	for n := 1; strings.Contains(text, p.Prefix); n++ {
		p.Prefix = fmt.Sprintf("ijongo%d_", n)
	}
	for _, p.lead = range leads {
		if !slices.ContainsFunc(names, func(name string) bool { return filepath.Base(name) <= p.lead+p.Prefix }) {
			break
		}
	}
	return nil
}

// leads are beginnings of file names that the go command takes, each sorted
// before the one to its left. The order of files decides in which order
// variables are initialised that do not depend on each other. The variables
// of the added file come first, so that all others keep their order: after
// one that calls an instrumented function, one that calls none would overtake
// it.
var leads = []string{"", "0", "0-", "0!", "0!!"}

// openForeign reads the files of p that this build excludes by their name or
// constraints. Other builds of the copy have them, without type information
// here.
func (ld *loader) openForeign(p *Package) error {
	for _, name := range GoFiles(p.IgnoredFiles) {
		if gocode.IsTestFile(name) {
			continue
		}
		src, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		f := &File{Pkg: p, Name: name, Src: src}
		if tree, err := ld.Parse(ld.Fset, name, src); err != nil {
			f.Skipped = NotInBuild + ", and does not parse"
		} else {
			f.AST, f.Tok = tree, ld.Fset.File(tree.FileStart)
			f.Skipped = outsider(p, tree)
		}
		p.Foreign = append(p.Foreign, f)
	}
	return nil
}

func GoFiles(names []string) []string {
	return ordered.Filter(names, func(name string) bool { return strings.HasSuffix(name, ".go") })
}

// LoadProgram reads the sidecars of a configuration, and loads the packages that it selects.
func LoadProgram(ctx context.Context, c *Config) (*Code, error) {
	prog, err := NewProgramWithSidecars(ctx, c)
	if err != nil {
		return nil, err
	}
	return prog, LoadInto(ctx, prog)
}

// NewProgramWithSidecars does the first half of load, so that the caller can add sidecars.
func NewProgramWithSidecars(ctx context.Context, c *Config) (*Code, error) {
	prog := NewProgram(c, token.NewFileSet())
	var err error
	if c.Dir, c.Patterns, err = module.Anchor(ctx, c.Dir, c.Patterns); err != nil {
		return nil, err
	}
	if prog.Build, err = module.Find(ctx, c.Dir); err != nil {
		return nil, err
	}
	err = (&loader{prog}).readSidecars()
	for _, s := range prog.Sidecars {
		if s.Surplus != nil { // loading the packages would only delay the refusal
			return nil, annot.Errors{s.Surplus}
		}
		c.Stale.apply(s.Sidecar)
	}
	prog.Faults = append(prog.Faults, c.Stale.warnings...)
	return prog, err
}

// LoadInto does the second half of load.
func LoadInto(ctx context.Context, prog *Code) error { return (&loader{prog}).loadPackages(ctx) }

// loadPackages loads what the configuration and the sidecars select.
func (ld *loader) loadPackages(ctx context.Context) error {
	ld.Config.Logf("loading %s", strings.Join(ld.Config.Patterns, " "))
	sel, err := ld.selectPackages(ctx)
	if err != nil {
		return err
	}
	if err := ld.loadTyped(ctx, sel); err != nil {
		return err
	}
	if ld.Restored.Coupled != nil {
		ld.Sidecars = nil // their lines have taken effect in the restored parts
	}
	byPath := ordered.By(func(a *Package) string { return a.ID })
	slices.SortFunc(ld.Pkgs, byPath)
	slices.SortStableFunc(ld.Pkgs, ld.ByImports)
	slices.SortFunc(ld.TestPkgs, byPath)
	slices.SortFunc(ld.Sited, byPath)
	slices.SortFunc(ld.Seeded, byPath)
	return ld.markSkipped()
}
