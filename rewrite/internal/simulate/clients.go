package simulate

import (
	"cmp"
	"context"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/rewrite/internal/client"
)

// PlanClients gives each package that makes a workload of a client a file with what the
// client's source says about it.
func (hk *Hooker) PlanClients(ctx context.Context) error {
	for _, p := range slices.Concat(hk.Pkgs, hk.TestPkgs) {
		if p.Imports[client.Calls] == nil {
			continue
		}
		h := &client.Harness{Package: p.Types, Fset: hk.Fset, Prefix: p.Prefix}
		for _, f := range p.Files {
			h.Find(f.AST, p.TypesInfo)
		}
		if len(h.Clients) == 0 {
			continue
		}
		var err error
		complete := hk.Checker.Completer(ctx, p.Package.Package)
		h.Complete = func(q *types.Package) *types.Package {
			if q == p.Types || q.Path() == p.ForTest { // with their test files
				return q
			}
			whole, failed := complete(q.Path())
			err = cmp.Or(err, failed)
			return whole
		}
		name := p.Added("clients.go")
		if p.ForTest != "" {
			name = p.AddedTest("clients_")
		}
		if p.Texts[name] = client.Source(h); err != nil {
			return err
		}
	}
	return nil
}
