package typecheck

import (
	"context"
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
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
)

const metadata = packages.NeedName | packages.NeedFiles | packages.NeedImports | packages.NeedDeps |
	packages.NeedModule | packages.NeedForTest | packages.NeedEmbedFiles | packages.NeedEmbedPatterns

// Check returns what go list finds wrong with packages and their imports, as annot.Errors. It
// compiles nothing.
func Check(ctx context.Context, dir string, patterns []string) error {
	_, err := NewChecker(Compiler{}, dir).List(ctx, patterns)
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
	Checker  *Checker
}

// Load is like the function [Load].
func (c Compiler) Load(ctx context.Context, dir string, patterns []string) (*Loaded, error) {
	k := NewChecker(c, dir)
	loaded, err := k.List(ctx, patterns)
	if err == nil {
		err = k.Check(ctx)
	}
	if err != nil {
		return nil, err
	}
	return &Loaded{loaded, k}, nil
}

// Pick returns the packages with some paths, or false if one is missing.
func (l *Loaded) Pick(paths []string) (list []*packages.Package, ok bool) {
	for _, p := range l.Packages {
		if slices.Contains(paths, p.ID) {
			list = append(list, p)
		}
	}
	return list, len(list) == len(paths)
}

// List loads the metadata of packages. It asks the go command unless the listing of the build has them.
func List(ctx context.Context, dir string, tests bool, patterns []string) ([]*packages.Package, error) {
	if roots := golist.From(ctx).Graph(dir, tests, patterns); roots != nil {
		return roots, nil
	}
	return LoadPackages(&packages.Config{Mode: metadata, Context: ctx, Dir: dir, Tests: tests}, patterns)
}

// LoadPackages calls packages.Load. Faults of the packages themselves are left in them.
func LoadPackages(c *packages.Config, patterns []string) ([]*packages.Package, error) {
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
			if isListError(e) && ParsePosition(e.Pos).Line > 0 && !filepath.IsAbs(e.Pos) { // as seen from where go list has run
				if p.Errors[i].Pos, err = filepath.Abs(filepath.Join(c.Dir, e.Pos)); err != nil {
					return nil, err
				}
			}
		}
	}
	return loaded, nil
}

// Sources are the texts that syntax trees were made from, by file name.
type Sources struct {
	mu  sync.Mutex
	Src map[string][]byte
}

// Parse keeps the source that the syntax tree was made from.
func (s *Sources) Parse(fset *token.FileSet, name string, src []byte) (*ast.File, error) {
	s.mu.Lock()
	s.Src[name] = src
	s.mu.Unlock()
	return parser.ParseFile(fset, name, src, parser.ParseComments|parser.AllErrors|parser.SkipObjectResolution)
}

// LoadErrors collects the faults of packages and of what they import.
func LoadErrors(loaded []*packages.Package) annot.Errors {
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
				pos := ParsePosition(m[1])
				pos.Filename = filepath.Join(p.Dir, filepath.Base(pos.Filename))
				errs = append(errs, &annot.Error{Pos: pos, Msg: m[2]})
			}
		}
	}
	if len(errs) > 0 {
		return errs
	}
	pos := ParsePosition(e.Pos)
	if pos.Filename == "" {
		pos.Filename = p.ID
	}
	return annot.Errors{{Pos: pos, Msg: strings.TrimSpace(e.Msg)}}
}

var compilerError = regexp.MustCompile(`^(\S.*?:\d+:\d+): (.*)$`)

// position matches file:line:col, file:line, and any other text as a file.
var position = regexp.MustCompile(`(?s)^(.*?)(?::(\d+))?(?::(\d+))?$`)

func ParsePosition(s string) token.Position {
	m := position.FindStringSubmatch(s)
	if m[1] == "-" {
		m[1] = ""
	}
	line, _ := strconv.Atoi(m[2]) // none is 0
	column, _ := strconv.Atoi(m[3])
	return token.Position{Filename: m[1], Line: line, Column: column}
}
