package rewrite

import (
	"cmp"
	"context"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/rewrite/internal/client"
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
		complete := prog.checker.completer(ctx, p.Package.Package)
		h.Complete = func(q *types.Package) *types.Package {
			if q == p.Types || q.Path() == p.ForTest { // with their test files
				return q
			}
			whole, failed := complete(q.Path())
			err = cmp.Or(err, failed)
			return whole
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
