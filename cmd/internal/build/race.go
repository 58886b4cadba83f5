package build

import (
	"context"
	"fmt"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
)

// HasOverlay reports whether the package is built with the simulator's standard library: it has clusters, or nodes with
// goroutines. Only then does a race fail a run.
func (p *Package) HasOverlay() bool { return p.Simulated || p.goroutines }

// linkHarnessFiles returns the linker flag that names the files which import package nodes, or "" if the build needs
// none. The race detector does not report their accesses.
func (p *Package) linkHarnessFiles(ctx context.Context) (string, error) {
	if !p.goroutines || !goenv.From(ctx).Race() {
		return "", nil
	}
	listing, err := buildid.List(ctx, p.Dir, nil, p.Patterns())
	if err != nil {
		return "", err
	}
	flag := " -X " + module.Runtime + "/internal/nodes/goroutines.harnessFiles=,"
	for _, pkg := range listing.Packages {
		if !slices.Contains(pkg.Imports, module.Runtime+"/nodes") {
			continue
		}
		for _, name := range slices.Concat(pkg.GoFiles, pkg.CgoFiles) {
			onHost := filepath.Join(pkg.Dir, name)
			file, err := parser.ParseFile(token.NewFileSet(), onHost, nil, parser.ImportsOnly)
			if err != nil {
				return "", err
			}
			if usesNodes(file) { // a binary has the first name for a file with a line directive, and else the second
				flag += fmt.Sprintf("%x,%x,", onHost, path.Join(pkg.Path(), name))
			}
		}
	}
	return flag, nil
}
