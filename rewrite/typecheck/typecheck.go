package typecheck

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"
	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Compiler says how dependencies are compiled for their types. With the flags of the build
// that follows, that finds them in the cache.
type Compiler struct {
	Flags    []string                         // of the go command
	Progress func(format string, args ...any) // hears of a long compilation; may be nil

	// ImportsOnly leaves the loaded packages themselves uncompiled. The few errors that only the
	// compiler finds, such as a misplaced directive, are then left to the build.
	ImportsOnly bool
}

// A Checker gives packages their syntax and types, for which it compiles only what a copy has in common
// with its original. Package packages would compile all of them, and the build then again.
//
// The standard library and the module cache are read from export data. What a copy has
// elsewhere, and what imports that, is checked from source, with function bodies only if it is wanted.
type Checker struct {
	Compiler
	dir      string
	Fset     *token.FileSet
	*Sources // of the wanted packages

	ByID   map[string]*packages.Package
	wanted map[*packages.Package]bool

	Restored []string // the IDs of packages that are asked for, but need no types of their own

	Overlay map[string][]byte // by name, the files in which const lines have changed something

	exports *ExportCache
	files   map[*packages.Package]string // with the export data of those that are not checked from source
}

func NewChecker(c Compiler, dir string) *Checker {
	return &Checker{
		Compiler: c, dir: dir, Fset: token.NewFileSet(), Sources: &Sources{Src: map[string][]byte{}},
		ByID: map[string]*packages.Package{}, wanted: map[*packages.Package]bool{}, files: map[*packages.Package]string{},
	}
}

// List lists packages that are wanted. It returns them in a graph that all loads share.
func (c *Checker) List(ctx context.Context, patterns []string) ([]*packages.Package, error) {
	if len(patterns) == 0 {
		return nil, nil
	}
	loaded, err := List(ctx, c.dir, false, patterns)
	if err != nil {
		return nil, err
	}
	if errs := LoadErrors(loaded); len(errs) > 0 {
		return nil, errs
	}
	c.Merge(loaded)
	return c.Want(loaded), nil
}

// Want marks packages that have been merged as wanted, and returns them as the shared graph has them.
func (c *Checker) Want(loaded []*packages.Package) (shared []*packages.Package) {
	for _, p := range loaded {
		if !strings.HasSuffix(p.ID, ".test") {
			shared = append(shared, c.ByID[p.ID])
			if !slices.Contains(c.Restored, p.ID) {
				c.wanted[c.ByID[p.ID]] = true
			}
		}
	}
	return shared
}

func (c *Checker) Merge(loaded []*packages.Package) {
	for _, p := range slices.Collect(packages.Postorder(loaded)) {
		if c.ByID[p.ID] == nil {
			c.ByID[p.ID] = p
			for path, q := range p.Imports {
				p.Imports[path] = c.ByID[q.ID]
			}
		}
	}
}

// Check types the wanted packages. What is wrong with them is returned as annot.Errors.
func (c *Checker) Check(ctx context.Context) error {
	roots := slices.SortedFunc(maps.Keys(c.wanted), CompareIDs)
	settings, err := golist.SettingsOf(ctx, module.Runner(ctx, c.dir))
	if err != nil {
		return err
	}
	if v := settings["GOVERSION"]; goenv.IsNewer(v) { // say it now, because compiling the imports can take minutes
		goenv.Warn(ctx, fmt.Sprintf("this command was built with %s, and may not understand %s (%s)", runtime.Version(), v, goenv.Reinstall(v)))
	}
	c.exports = NewExportCache(settings, c.Flags)
	source := c.fromSource(roots)
	for _, p := range source {
		p.TypesSizes = types.SizesFor("gc", settings["GOARCH"]) // loading them with those would compile all their C
	}
	for _, step := range []func(context.Context, []*packages.Package) error{c.parseAll, c.importAll, c.checkAll, c.compileWanted} {
		if err := step(ctx, source); err != nil {
			return err
		}
		if errs := LoadErrors(roots); len(errs) > 0 {
			return errs
		}
	}
	for _, p := range source {
		if InRuntime(p) {
			c.exports.write(p, c.Fset)
		}
	}
	return nil
}

func CompareIDs(a, b *packages.Package) int { return strings.Compare(a.ID, b.ID) }

// fromSource returns the packages to check from source.
func (c *Checker) fromSource(roots []*packages.Package) (source []*packages.Package) {
	copied := map[string]bool{module.Runtime: true}
	for _, p := range roots {
		if p.Module != nil {
			copied[p.Module.Path] = true
		}
	}
	for _, id := range c.Restored {
		copied[c.ByID[id].Module.Path] = true
	}
	isSource := map[*packages.Package]bool{}
	for p := range packages.Postorder(roots) {
		isSource[p] = c.wanted[p] || p.Module != nil && (copied[p.Module.Path] || !golist.InCache(p.Module))
		for _, q := range p.Imports {
			isSource[p] = isSource[p] || isSource[q]
		}
		if isSource[p] && (!InRuntime(p) || c.wanted[p] || !c.exports.has(p)) {
			source = append(source, p)
		}
	}
	return source
}

// parseAll parses packages, or what cgo makes of them.
func (c *Checker) parseAll(ctx context.Context, list []*packages.Package) error {
	for _, p := range list {
		p.CompiledGoFiles = p.GoFiles
	}
	if err := c.parseFiles(ctx, list); err != nil {
		return err
	}
	withC := ordered.Filter(list, importsC)
	if len(withC) == 0 {
		return nil
	}
	if err := c.translate(ctx, withC); err != nil {
		return err
	}
	return c.parseFiles(ctx, withC)
}

func importsC(p *packages.Package) bool {
	return len(p.Errors) == 0 && slices.ContainsFunc(p.Syntax, UsesCgo)
}

func UsesCgo(f *ast.File) bool {
	return slices.ContainsFunc(f.Imports, func(i *ast.ImportSpec) bool { return i.Path.Value == `"C"` })
}

// translate runs cgo, whose output has imports of its own.
func (c *Checker) translate(ctx context.Context, list []*packages.Package) error {
	var paths []string
	for _, p := range list {
		paths = append(paths, p.PkgPath)
	}
	// With -trimpath the go command gives out what cgo made of the same file in another
	// folder, and positions in that lead there.
	loaded, err := LoadPackages(&packages.Config{
		Mode: metadata | packages.NeedCompiledGoFiles, Context: ctx, Dir: c.dir, BuildFlags: []string{"-trimpath=false"},
	}, paths)
	c.Merge(loaded)
	for _, made := range loaded {
		for _, p := range list {
			if p.PkgPath == made.PkgPath {
				tests := ordered.Filter(p.GoFiles, gocode.IsTestFile)
				p.CompiledGoFiles, p.Errors = slices.Concat(made.CompiledGoFiles, tests), made.Errors
				for path, q := range made.Imports {
					p.Imports[path] = cmp.Or(p.Imports[path], c.ByID[q.ID])
				}
			}
		}
	}
	return err
}

// parseFiles sets the syntax of packages. A package and its variant for tests share their trees.
func (c *Checker) parseFiles(ctx context.Context, list []*packages.Package) error {
	type parsed struct {
		wanted bool
		tree   *ast.File
		err    error
	}
	files := map[string]*parsed{}
	for _, p := range list {
		for _, name := range p.CompiledGoFiles {
			files[name] = &parsed{wanted: c.wanted[p] || files[name] != nil && files[name].wanted}
		}
	}
	var g errgroup.Group
	g.SetLimit(runtime.GOMAXPROCS(0))
	for name, f := range files {
		g.Go(func() error {
			src, err := os.ReadFile(name)
			if changed, ok := c.Overlay[name]; ok {
				src = changed
			}
			switch {
			case err != nil:
				return err
			case f.wanted:
				f.tree, f.err = c.Parse(c.Fset, name, src)
			default:
				f.tree, f.err = parser.ParseFile(c.Fset, name, src, parser.SkipObjectResolution)
			}
			return ctx.Err()
		})
	}
	if err := g.Wait(); err != nil {
		return err
	}
	for _, p := range list {
		p.Fset, p.Syntax = c.Fset, nil
		for _, name := range p.CompiledGoFiles {
			p.Syntax = append(p.Syntax, files[name].tree)
			faults, _ := errors.AsType[scanner.ErrorList](files[name].err) // the only kind, given the source
			for _, e := range faults {
				p.Errors = append(p.Errors, packages.Error{Pos: e.Pos.String(), Msg: e.Msg, Kind: packages.ParseError})
			}
		}
	}
	return nil
}

// importAll reads the types of the other packages that those from source import.
func (c *Checker) importAll(ctx context.Context, source []*packages.Package) error {
	needed := map[*packages.Package]bool{}
	for _, p := range source {
		for _, q := range p.Imports {
			needed[q] = true
		}
	}
	for _, p := range append(source[:len(source):len(source)], c.ByID["unsafe"]) {
		delete(needed, p)
	}
	list := slices.SortedFunc(maps.Keys(needed), CompareIDs)
	err := c.findExports(ctx, list)
	imported := map[string]*types.Package{}
	for _, p := range list {
		if c.files[p] != "" && err == nil {
			p.Types, err = c.exports.Read(c.files[p], c.Fset, imported, p.PkgPath)
		}
	}
	return err
}

// findExports finds the export data of packages, and compiles those that the cache lacks.
func (c *Checker) findExports(ctx context.Context, list []*packages.Package) error {
	var missing []string
	for _, p := range list {
		if c.exports.has(p) {
			c.files[p] = c.exports.File(p)
		} else if c.files[p] == "" {
			missing = append(missing, p.ID)
		}
	}
	compiled, err := c.compile(ctx, missing)
	for path, file := range compiled {
		if p := c.ByID[path]; p != nil {
			c.files[p] = file
			c.exports.link(p, file)
		}
	}
	return err
}

// Completer returns a function that gives a dependency of p all that it exports, or returns nil for the
// standard library. It reads only the export data that it is asked for.
func (c *Checker) Completer(ctx context.Context, p *packages.Package) func(path string) (*types.Package, error) {
	byPath := map[string]*packages.Package{}
	for q := range packages.Postorder([]*packages.Package{p}) {
		byPath[q.PkgPath] = q
	}
	imported := map[string]*types.Package{} // apart, so that the order of the calls changes no other package
	return func(path string) (*types.Package, error) {
		switch q := byPath[path]; {
		case q == nil || q.Module == nil:
			return nil, nil
		case q.Types != nil:
			return q.Types, nil
		case imported[path] != nil && imported[path].Complete():
			return imported[path], nil
		default:
			if err := c.findExports(ctx, []*packages.Package{q}); err != nil {
				return nil, err
			}
			return c.exports.Read(c.files[q], c.Fset, imported, path)
		}
	}
}

// compileWanted adds the errors that only the compiler finds.
func (c *Checker) compileWanted(ctx context.Context, source []*packages.Package) error {
	var paths []string
	for _, p := range source {
		if c.wanted[p] && p.ForTest == "" && len(p.GoFiles) > 0 && !c.ImportsOnly {
			paths = append(paths, p.PkgPath)
		}
	}
	_, err := c.compile(ctx, paths)
	return err
}

// compile returns the files with the export data of packages and of their imports. One that does
// not compile gets the error.
func (c *Checker) compile(ctx context.Context, paths []string) (files map[string]string, err error) {
	if len(paths) == 0 {
		return nil, nil
	}
	args := slices.Concat([]string{"list", "-e", "-v", "-deps", "-export", "-pgo=off", "-json=ImportPath,Export,Error"}, c.Flags, []string{"--"}, paths)
	list, err := goenv.Decode[struct {
		ImportPath, Export string
		Error              *struct{ Pos, Err string }
	}](goenv.Compile(ctx, module.Command(ctx, c.dir, args...), c.Progress))
	files = map[string]string{}
	for _, e := range list {
		switch p := c.ByID[e.ImportPath]; {
		case e.Error != nil && p == nil: // an overlay has added it
			return nil, errors.New(e.Error.Err)
		case e.Error != nil:
			p.Errors = append(p.Errors, packages.Error{Pos: e.Error.Pos, Msg: goenv.Relocate(e.Error.Err, c.dir), Kind: packages.ListError})
		case e.Export != "":
			files[e.ImportPath] = e.Export
		}
	}
	return files, err
}

// checkAll type-checks packages, each after its imports.
func (c *Checker) checkAll(ctx context.Context, list []*packages.Package) error {
	done := map[*packages.Package]chan struct{}{}
	for _, p := range list {
		done[p] = make(chan struct{})
	}
	var wg sync.WaitGroup
	for _, p := range list {
		wg.Go(func() {
			defer close(done[p])
			for _, q := range p.Imports {
				if done[q] != nil {
					<-done[q]
				}
			}
			if ctx.Err() == nil {
				c.checkPackage(p)
			}
		})
	}
	wg.Wait()
	return ctx.Err()
}

func (c *Checker) checkPackage(p *packages.Package) {
	needsBodies := c.wanted[p] || len(c.Overlay) > 0 // a changed constant may break any function that uses it
	config := &types.Config{Importer: importer{p}, IgnoreFuncBodies: !needsBodies, Sizes: p.TypesSizes, Error: func(err error) {
		e := err.(types.Error)
		p.Errors = append(p.Errors, packages.Error{Pos: c.Fset.Position(e.Pos).String(), Msg: e.Msg, Kind: packages.TypeError})
	}}
	if p.Module != nil && p.Module.GoVersion != "" {
		config.GoVersion = "go" + p.Module.GoVersion
	}
	if c.wanted[p] {
		p.TypesInfo = &types.Info{
			Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
			Implicits: map[ast.Node]types.Object{}, Instances: map[*ast.Ident]types.Instance{}, Scopes: map[ast.Node]*types.Scope{},
			Selections: map[*ast.SelectorExpr]*types.Selection{}, FileVersions: map[*ast.File]string{},
		}
	}
	p.Types = types.NewPackage(p.PkgPath, p.Name)
	_ = types.NewChecker(config, c.Fset, p.Types, p.TypesInfo).Files(p.Syntax) // config.Error has had it
	if !c.wanted[p] {
		p.Syntax = nil
	}
}

// An importer has the imports of a package.
type importer struct{ *packages.Package }

func (i importer) Import(path string) (*types.Package, error) {
	switch p := i.Imports[path]; {
	case path == "unsafe":
		return types.Unsafe, nil
	case p != nil && p.Types != nil:
		return p.Types, nil
	}
	return nil, fs.ErrNotExist // the file has changed since it was listed
}
