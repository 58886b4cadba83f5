package suite

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Package is one with tests.
type Package struct {
	ImportPath string
	Dir        string
	Binary     string   // its test binary, if that is built already
	Clusters   bool     // its fuzz functions are harnesses of clusters, which cannot run inside a test's simulation
	Done       bool     // Build has built it, or failed to
	deps       []string // what the tests are built of
}

// listed is what go list says of a package.
type listed struct {
	ImportPath                         string
	Dir                                string
	ForTest                            string
	Deps                               []string
	Standard                           bool
	Module                             *struct{ Main bool }
	GoFiles, TestGoFiles, XTestGoFiles []string
	TestImports, XTestImports          []string
}

// listing are the packages with tests, and the folders of all packages that
// they are built of.
type listing struct {
	tested  []Package
	folders map[string]string // import path by folder
	sources []string          // the Go files of the main module
}

// list asks the go command for the packages that patterns name.
func (c *Config) list(ctx context.Context) (*listing, error) {
	args := append([]string{"list", "-test", "-deps", "-json=ImportPath,Dir,ForTest,Deps,Standard,Module,GoFiles,TestGoFiles,XTestGoFiles,TestImports,XTestImports"}, c.Flags...)
	all, err := goenv.Decode[listed](c.goCommand(ctx, append(append(args, "--"), c.Patterns...)...))
	if err != nil {
		return nil, err
	}
	l := &listing{folders: make(map[string]string)}
	byPath := make(map[string]listed)
	for _, p := range all {
		path, isTest := strings.CutSuffix(p.ImportPath, ".test")
		switch tested, known := byPath[path]; {
		case p.Standard || p.ForTest != "":
		case isTest && known:
			clusters := slices.Contains(slices.Concat(tested.TestImports, tested.XTestImports), module.Runtime+"/cluster")
			l.tested = append(l.tested, Package{ImportPath: path, Dir: tested.Dir, Clusters: clusters, deps: p.Deps})
		default:
			byPath[p.ImportPath], l.folders[p.Dir] = p, p.ImportPath
			if p.Module != nil && p.Module.Main {
				for _, name := range slices.Concat(p.GoFiles, p.TestGoFiles, p.XTestGoFiles) {
					l.sources = append(l.sources, filepath.Join(p.Dir, name))
				}
			}
		}
	}
	return l, nil
}

// goCommand runs the go command. What it says on standard error becomes the error.
func (c *Config) goCommand(ctx context.Context, args ...string) ([]byte, error) {
	return module.Go(goenv.From(ctx).With(c.Env...).Context(ctx), c.Dir, args...)
}

// affected are the packages whose tests a change since the base can reach.
// Those that were changed themselves come first.
func (l *listing) affected(base *revision.Base) []Package {
	changed, everything := l.changed(base)
	if everything {
		return l.tested
	}
	var first, others []Package
	for _, p := range l.tested {
		reached := func(dep string) bool {
			path, _, _ := strings.Cut(dep, " ") // a variant is "PATH [FOR.test]"
			return changed[path]
		}
		if changed[p.ImportPath] {
			first = append(first, p)
		} else if slices.ContainsFunc(p.deps, reached) {
			others = append(others, p)
		}
	}
	return append(first, others...)
}

// changed are the packages with files that differ from the base. After a
// change of go.mod, go.sum or a submodule that cannot be compared, that is everything.
func (l *listing) changed(base *revision.Base) (paths map[string]bool, everything bool) {
	if len(base.Hidden) > 0 {
		return nil, true
	}
	paths = make(map[string]bool)
	for name := range base.Changed {
		if slices.Contains([]string{"go.mod", "go.sum", "go.work", "modules.txt"}, filepath.Base(name)) {
			return nil, true
		}
		paths[l.owner(base.Root, name)] = true
	}
	return paths, false
}

// owner is the package that a file belongs to: that of its folder, or of the
// nearest one above it, which may read it as test data.
func (l *listing) owner(root, file string) string {
	for dir := filepath.Dir(file); ; dir = filepath.Dir(dir) {
		if path, ok := l.folders[dir]; ok || dir == root || dir == filepath.Dir(dir) {
			return path
		}
	}
}
