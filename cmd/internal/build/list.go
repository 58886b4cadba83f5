package build

import (
	"context"
	"go/build"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
)

// List returns the packages that the patterns match, each once. Patterns are
// those of the go command, but DIR and DIR/... may be in another module. List
// reads no source; [Package.Scan] does.
func List(ctx context.Context, patterns ...string) ([]*Package, error) {
	var all []*Package
	for _, arg := range patterns {
		dir, pattern := where(arg)
		if root, tree := strings.CutSuffix(arg, "/..."); tree && (build.IsLocalImport(root) || filepath.IsAbs(root)) && isDir(root) {
			dir, pattern = root, "./..."
		}
		found, err := list(ctx, dir, pattern)
		if err != nil {
			return nil, err
		}
		for _, p := range found {
			if !slices.ContainsFunc(all, func(q *Package) bool { return q.Dir == p.Dir }) {
				all = append(all, p)
			}
		}
	}
	return all, nil
}

// InMainModule reports whether p is the user's, not a dependency or a package
// of the standard library.
func (p *Package) InMainModule() bool { return p.Module.Main }

// list runs go list in dir.
func list(ctx context.Context, dir, pattern string) ([]*Package, error) {
	return goenv.Decode[*Package](module.Go(ctx, dir, "list", "-find", "-json=ImportPath,Dir,Module,GoFiles,TestGoFiles,XTestGoFiles", "--", pattern))
}
