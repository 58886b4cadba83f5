package explain

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/rewrite/module"
)

// pathsOf returns the directories of this machine that the texts of a run may name.
func pathsOf(ctx context.Context, t *target.Target, modules []*target.Module) (p source.Paths, err error) {
	for _, m := range modules {
		p.Add(m.Dir, strings.TrimSuffix(m.Path+"@"+cmp.Or(m.Replace, &m.Listed).Version, "@"))
	}
	p.Add(t.Package.Dir, t.Package.ImportPath)
	p.Add(t.Dir, "$CAMPAIGN")
	if len(modules) > 0 { // a bundle needs no go command
		dirs, err := goenv.DecodeOne[map[string]string](module.Go(t.Context(ctx), t.Package.Dir, "env", "-json", "GOROOT", "GOMODCACHE", "GOCACHE"))
		if err != nil {
			return nil, err
		}
		for _, name := range slices.Sorted(maps.Keys(dirs)) {
			p.Add(dirs[name], "$"+name)
		}
	}
	p.AddMachine()
	return p, nil
}
