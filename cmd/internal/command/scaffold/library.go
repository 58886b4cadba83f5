package scaffold

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/cmd/internal/project/deps"
	"github.com/ijongo/ijongo/cmd/internal/project/suggest"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Library is what [Write] has found out about a package that is not a main package.
type Library struct {
	Background string   // why the harness needs c.Goroutines, such as "time.After at raft/node.go:12", or ""
	Commands   []string // the main packages of its module, in case the user has meant a server

	pkg    *packages.Package
	own    []string // the package, and what it imports from its own module
	module string   // the path of the harness's module
	traits traits
}

// inspectLibrary reads a library that the go.mod in dir provides.
func inspectLibrary(ctx context.Context, dir, importPath, harnessModule string) (*Library, error) {
	system, err := deps.Find(ctx, dir, []string{importPath})
	if err != nil {
		return nil, err
	}
	loaded, err := typecheck.Load(ctx, dir, system.Packages)
	if err != nil {
		return nil, err
	}
	pkg := ordered.Find(loaded, func(p *packages.Package) bool { return p.PkgPath == importPath })
	if pkg == nil || len(pkg.Syntax) == 0 {
		return nil, fmt.Errorf("%s: no code to test (name a package with Go files other than tests)", importPath)
	}
	l := &Library{Commands: commands(pkg.Module.Dir, pkg.Module.Path), pkg: pkg, module: harnessModule}
	l.traits = traitsOf(pkg, loaded)
	for _, p := range loaded {
		if p.Module.Path == pkg.Module.Path {
			l.own = append(l.own, p.PkgPath)
		}
	}
	return l, nil
}

// requireImports adds the modules that a library needs to the go.mod in dir. The go command does that only for a
// package that the module imports, and there is no harness yet, so a temporary file imports it.
func requireImports(ctx context.Context, dir, importPath string) error {
	file := filepath.Join(dir, "imports.go")
	if err := create(file, fmt.Sprintf("package harness\n\nimport _ %q\n", importPath)); err != nil {
		return err
	}
	_, err := module.Go(ctx, dir, "list", "-e", "-mod=mod", "-deps", ".")
	return errors.Join(err, os.Remove(file))
}

// SuggestForLibrary returns at most n suggestions for the module's library. It leaves out other modules, because
// no run can show yet whether their states matter.
func (m *Module) SuggestForLibrary(ctx context.Context, n int) ([]suggest.Suggestion, error) {
	return suggest.Options{}.Find(ctx, m.Dir, m.Library.own, n)
}

const emptySidecar = `module %s

package %s

# There is nothing to suggest. Name the protocol's states here, as in:
#
#   watch Node.role : trans all
#   watch Node.term : max term
`

// WriteLibrarySidecar writes the sidecar of a library. The file is needed even without suggestions, because it
// makes the library the code under test.
func (m *Module) WriteLibrarySidecar(list []suggest.Suggestion) error {
	text := suggest.Sidecar(list)
	if len(list) == 0 {
		text += fmt.Sprintf(emptySidecar, m.Library.pkg.Module.Path, m.Library.pkg.PkgPath)
	}
	return create(m.path(SidecarFile), text)
}
