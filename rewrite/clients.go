package rewrite

import (
	"context"
	"go/types"
	"maps"
	"slices"
	"sync"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/rewrite/client"
)

// planClients gives each package that makes a workload of a client a file with what the
// client's source says about it.
func (prog *program) planClients(ctx context.Context) error {
	for _, p := range slices.Concat(prog.pkgs, prog.tests) {
		if p.Imports[client.Calls] == nil {
			continue
		}
		h := &client.Harness{Package: p.Types, Fset: prog.Fset, Prefix: p.Prefix}
		for _, f := range p.files {
			h.Find(f.ast, p.TypesInfo)
		}
		if len(h.Clients) == 0 {
			continue
		}
		var err error
		imported := sync.OnceValue(func() (all map[string]*types.Package) {
			all, err = prog.loadImported(ctx, p)
			return all
		})
		h.Complete = func(q *types.Package) *types.Package {
			if q == p.Types || q.Path() == p.ForTest { // with their test files
				return q
			}
			return imported()[q.Path()]
		}
		name := p.added("clients.go")
		if p.ForTest != "" {
			name = p.addedTest("clients_")
		}
		if p.texts[name] = client.Source(h); err != nil {
			return err
		}
	}
	return nil
}

// loadImported returns by their paths the packages that p depends on, with all that they
// export, but not those of the standard library.
func (prog *program) loadImported(ctx context.Context, p *pkg) (map[string]*types.Package, error) {
	const mode = packages.NeedName | packages.NeedImports | packages.NeedDeps | packages.NeedTypes | packages.NeedModule
	loaded, err := prog.packages(ctx, mode, false, slices.Sorted(maps.Keys(p.Imports)))
	all := map[string]*types.Package{}
	for q := range packages.Postorder(loaded) {
		if q.Module != nil {
			all[q.PkgPath] = q.Types
		}
	}
	return all, err
}
