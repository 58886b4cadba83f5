package rewrite

import (
	"context"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

const metadata = packages.NeedName | packages.NeedFiles | packages.NeedImports | packages.NeedDeps |
	packages.NeedModule | packages.NeedForTest | packages.NeedEmbedFiles | packages.NeedEmbedPatterns

// Check returns what go list finds wrong with packages and their imports, as annot.Errors. It
// compiles nothing.
func Check(ctx context.Context, dir string, patterns []string) error {
	_, err := newChecker(Compiler{}, dir).load(ctx, patterns)
	return err
}

// Load loads packages with syntax and types. What is wrong with them is returned as
// annot.Errors.
func Load(ctx context.Context, dir string, patterns []string) ([]*packages.Package, error) {
	l, err := Compiler{}.Load(ctx, dir, patterns)
	if err != nil {
		return nil, err
	}
	return l.Packages, nil
}

// Loaded are packages with syntax and types.
type Loaded struct {
	Packages []*packages.Package
	checker  *checker
}

// Load is like the function [Load].
func (c Compiler) Load(ctx context.Context, dir string, patterns []string) (*Loaded, error) {
	k := newChecker(c, dir)
	loaded, err := k.load(ctx, patterns)
	if err == nil {
		err = k.check(ctx)
	}
	if err != nil {
		return nil, err
	}
	return &Loaded{loaded, k}, nil
}

// NewPlan is like the function [NewPlan] in the same directory. If the plan needs no other packages, they
// are not checked again.
func (l *Loaded) NewPlan(ctx context.Context, c Config) (*Plan, error) {
	c.loaded = l
	return NewPlan(ctx, c)
}

// pick returns the packages with some paths, or false if one is missing.
func (l *Loaded) pick(paths []string) (list []*packages.Package, ok bool) {
	for _, p := range l.Packages {
		if slices.Contains(paths, p.ID) {
			list = append(list, p)
		}
	}
	return list, len(list) == len(paths)
}

// list loads the metadata of packages. It asks the go command unless the listing of the build has them.
func list(ctx context.Context, dir string, tests bool, patterns []string) ([]*packages.Package, error) {
	if roots := golist.From(ctx).Graph(dir, tests, patterns); roots != nil {
		return roots, nil
	}
	return loadPackages(&packages.Config{Mode: metadata, Context: ctx, Dir: dir, Tests: tests}, patterns)
}

// loadPackages calls packages.Load. Faults of the packages themselves are left in them.
func loadPackages(c *packages.Config, patterns []string) ([]*packages.Package, error) {
	c.Env = module.Command(goenv.From(c.Context).WithoutToolchain().Context(c.Context), c.Dir).Env
	loaded, err := packages.Load(c, patterns...)
	if c.Context.Err() != nil {
		return nil, c.Context.Err() // else the fault is that the go command was killed
	}
	if err != nil {
		if _, said, ok := strings.Cut(err.Error(), "stderr: "); ok {
			err = errors.New(goenv.Relocate(strings.TrimSpace(said), c.Dir))
		}
		return nil, err
	}
	for p := range packages.Postorder(loaded) {
		for i, e := range p.Errors {
			p.Errors[i].Msg = goenv.Relocate(e.Msg, c.Dir)
			if isListError(e) && parsePosition(e.Pos).Line > 0 && !filepath.IsAbs(e.Pos) { // as seen from where go list has run
				if p.Errors[i].Pos, err = filepath.Abs(filepath.Join(c.Dir, e.Pos)); err != nil {
					return nil, err
				}
			}
		}
	}
	return loaded, nil
}

// sources are the texts that syntax trees were made from, by file name.
type sources struct {
	mu  sync.Mutex
	src map[string][]byte
}

// parse keeps the source that the syntax tree was made from.
func (s *sources) parse(fset *token.FileSet, name string, src []byte) (*ast.File, error) {
	s.mu.Lock()
	s.src[name] = src
	s.mu.Unlock()
	return parser.ParseFile(fset, name, src, parser.ParseComments|parser.AllErrors|parser.SkipObjectResolution)
}

// typed returns the selected packages with syntax and types, and what has given them those.
// It shares them with c.loaded only if they will stay as they are.
func (c *Config) typed(ctx context.Context, sel *selection, willChange bool) ([]*packages.Package, *checker, error) {
	others := slices.Concat(sel.others, sel.sited, sel.seeded)
	if c.loaded != nil && len(sel.tested) == 0 && !willChange {
		if list, ok := c.loaded.pick(slices.Concat(sel.roots, others)); ok {
			return list, c.loaded.checker, nil
		}
	}
	k := newChecker(c.Compiler, c.Dir)
	k.merge(sel.listed)
	k.restored = sel.restored
	roots := ordered.Filter(sel.matched, func(p *packages.Package) bool { return !isTest(p) || slices.Contains(sel.tested, p.ForTest) })
	roots = k.want(roots)
	var missing []string // only their variants for a test are listed
	for _, path := range others {
		if p := k.byID[path]; p != nil {
			roots = append(roots, k.want([]*packages.Package{p})...)
		} else {
			missing = append(missing, path)
		}
	}
	rest, err := k.load(ctx, missing)
	if err != nil {
		return nil, nil, err
	}
	if errs := loadErrors(roots); len(errs) > 0 {
		return nil, nil, errs
	}
	return slices.Concat(roots, rest), k, k.check(ctx)
}

// checked are the packages of a selection with their types. A second plan for stand-ins uses them again.
type checked struct {
	selection *selection
	list      []*packages.Package
	checker   *checker
	constants []*constLine
}

// loadTyped gives the program the selected packages.
func (prog *program) loadTyped(ctx context.Context, sel *selection) error {
	if c := prog.cfg; c.checked == nil || !c.checked.selection.equal(sel) {
		list, k, err := c.typed(ctx, sel, prog.hasConstLines())
		if err != nil {
			return err
		}
		constants, err := prog.changeConstants(ctx, k, list)
		if err != nil {
			return err
		}
		c.checked = &checked{sel, list, k, constants}
	}
	loaded, k := prog.cfg.checked.list, prog.cfg.checked.checker
	prog.Fset, prog.sources, prog.checker = k.fset, k.sources, k
	prog.beyond = &beyond{ctx: ctx, prog: prog, typed: map[string]*packages.Package{}}
	prog.Source = prog.beyond.source
	prog.WithMethod = prog.beyond.withMethod
	prog.NeedAll = func() { prog.couple(prog.all()...) }
	for _, lp := range loaded {
		p := newPkg(lp, prog.Holding(lp.Module.Path, lp.Module.Version, replacement(lp.Module), lp.Module.Dir))
		if p.Hide = prog.cfg.Hide; prog.cfg.knowsBinaries() {
			p.linkNumbers()
		}
		if restored := prog.restored.parts[p.ID]; restored != nil {
			p.part, p.isRestored = restored, true
		}
		if err := prog.open(p); err != nil {
			return err
		}
		switch {
		case lp.ForTest != "":
			prog.tests = append(prog.tests, p)
			prog.Tests = append(prog.Tests, p.Package)
		case slices.Contains(sel.sited, lp.PkgPath):
			prog.sited = append(prog.sited, p)
		case slices.Contains(sel.seeded, lp.PkgPath):
			prog.seeded = append(prog.seeded, p)
		default:
			prog.pkgs = append(prog.pkgs, p)
			if !p.isRestored {
				prog.Packages = append(prog.Packages, p.Package)
			}
		}
	}
	return nil
}

// open finds the directory of p, and reads its files unless it is restored.
func (prog *program) open(p *pkg) error {
	p.Folder = p.Dir
	if len(p.GoFiles) > 0 {
		p.Folder = filepath.Dir(p.GoFiles[len(p.GoFiles)-1])
	}
	if p.isRestored {
		return nil
	}
	if err := prog.openFiles(p); err != nil {
		return err
	}
	if p.ForTest == "" {
		if err := prog.openForeign(p); err != nil {
			return err
		}
	}
	return p.chooseNames()
}

// openFiles finds syntax and source of the files of p: in a test variant the
// test files only.
func (prog *program) openFiles(p *pkg) error {
	compiled := map[string]*ast.File{}
	for _, f := range p.Syntax {
		compiled[prog.Fset.File(f.FileStart).Name()] = f
	}
	for _, name := range p.GoFiles {
		if p.ForTest != "" && !isTestFile(name) {
			continue
		}
		f := &file{pkg: p, name: name, ast: compiled[name], Src: prog.src[name]}
		if f.ast == nil { // cgo compiles a translation of it
			src, err := os.ReadFile(name)
			if err != nil {
				return err
			}
			f.Src = src
			if f.ast, err = prog.parse(prog.Fset, name, src); err != nil {
				return err
			}
		}
		f.tok = prog.Fset.File(f.ast.FileStart)
		f.cgo = translation(prog.Fset, p.Syntax, f)
		p.files = append(p.files, f)
	}
	return nil
}

// translation finds what cgo made of a file: its line directives name it.
func translation(fset *token.FileSet, syntax []*ast.File, f *file) *ast.File {
	for _, g := range syntax {
		if g != f.ast && fset.File(g.FileStart).Name() != f.name && fset.Position(g.Package).Filename == f.name {
			return g
		}
	}
	return nil
}

// chooseNames finds a prefix for added names that occurs in no Go file of the
// folder, so that it can clash with no name in any scope or build, and a lead
// that sorts the added files before all others.
func (p *pkg) chooseNames() error {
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
func (prog *program) openForeign(p *pkg) error {
	for _, name := range goFiles(p.IgnoredFiles) {
		if isTestFile(name) {
			continue
		}
		src, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		f := &file{pkg: p, name: name, Src: src}
		if tree, err := prog.parse(prog.Fset, name, src); err != nil {
			f.skipped = notInBuild + ", and does not parse"
		} else {
			f.ast, f.tok = tree, prog.Fset.File(tree.FileStart)
			f.skipped = outsider(p, tree)
		}
		p.foreign = append(p.foreign, f)
	}
	return nil
}

func goFiles(names []string) []string {
	return ordered.Filter(names, func(name string) bool { return strings.HasSuffix(name, ".go") })
}

// loadErrors collects the faults of packages and of what they import.
func loadErrors(loaded []*packages.Package) annot.Errors {
	var errs annot.Errors
	seen := map[string]bool{}
	packages.Visit(loaded, nil, func(p *packages.Package) {
		found := p.Errors
		if slices.ContainsFunc(found, isListError) { // which says what cgo said
			found = slices.DeleteFunc(slices.Clone(found), func(e packages.Error) bool { return strings.HasPrefix(e.Msg, "could not import C ") })
		}
		precise := slices.ContainsFunc(found, func(e packages.Error) bool {
			return e.Kind == packages.TypeError || e.Kind == packages.ParseError
		})
		for _, e := range found {
			if precise && isListError(e) {
				continue // the same, as go list -export says it
			}
			if key := e.Pos + e.Msg; !seen[key] {
				seen[key] = true
				errs = append(errs, loadError(p, e)...)
			}
		}
	})
	errs.Sort()
	return errs
}

func isListError(e packages.Error) bool { return e.Kind == packages.ListError }

// loadError is a fault of a package. One that only the compiler finds comes in
// the lines that the go command prints, with files relative to its directory.
func loadError(p *packages.Package, e packages.Error) (errs annot.Errors) {
	if head, said, _ := strings.Cut(e.Msg, "\n"); e.Pos == "" && strings.HasPrefix(head, "# ") {
		for line := range strings.SplitSeq(said, "\n") {
			if m := compilerError.FindStringSubmatch(line); m != nil {
				pos := parsePosition(m[1])
				pos.Filename = filepath.Join(p.Dir, filepath.Base(pos.Filename))
				errs = append(errs, &annot.Error{Pos: pos, Msg: m[2]})
			}
		}
	}
	if len(errs) > 0 {
		return errs
	}
	pos := parsePosition(e.Pos)
	if pos.Filename == "" {
		pos.Filename = p.ID
	}
	return annot.Errors{{Pos: pos, Msg: strings.TrimSpace(e.Msg)}}
}

var compilerError = regexp.MustCompile(`^(\S.*?:\d+:\d+): (.*)$`)

// position matches file:line:col, file:line, and any other text as a file.
var position = regexp.MustCompile(`(?s)^(.*?)(?::(\d+))?(?::(\d+))?$`)

func parsePosition(s string) token.Position {
	m := position.FindStringSubmatch(s)
	if m[1] == "-" {
		m[1] = ""
	}
	line, _ := strconv.Atoi(m[2]) // none is 0
	column, _ := strconv.Atoi(m[3])
	return token.Position{Filename: m[1], Line: line, Column: column}
}
