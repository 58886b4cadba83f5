package target

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Module is one that a target is built of.
type Module struct {
	module.Listed

	// Tested is set if the module is in a directory of the user's, is imported from one, has a
	// program of the cluster, or is instrumented.
	Tested bool
}

// Local reports whether the module is in a directory of the user's, and so has no version.
func (m *Module) Local() bool { return m.Main || m.Replace != nil && m.Replace.Version == "" }

// Modules returns those of a binary of the target and of its programs, sorted, without ijongo's. The
// binary's own list is of no use, as copies replace the instrumented ones. A bundle has none.
func (t *Target) Modules(ctx context.Context, b *build.Binary) ([]*Module, error) {
	if t.bundled != nil {
		return nil, nil
	}
	l, err := t.Listing(ctx)
	if err != nil {
		return nil, err
	}
	modules, tested := map[string]*Module{}, slices.Concat(t.Package.RequiredPrograms(), b.Manifest.Packages)
	for _, p := range l.Packages {
		if p.Module != nil && p.Module.Path != module.Runtime {
			m := &Module{Listed: *module.ListedOf(p.Module)}
			if modules[m.Path] = m; m.Local() {
				tested = append(append(tested, p.ImportPath), p.Imports...)
			}
		}
	}
	for _, p := range l.Packages {
		if p.Module != nil && p.Module.Path != module.Runtime && slices.Contains(tested, p.ImportPath) {
			modules[p.Module.Path].Tested = true
		}
	}
	for _, program := range t.Package.Programs {
		if name, version, fixed := strings.Cut(program, "@"); fixed {
			modules[program] = &Module{module.Listed{Path: name, Version: version}, true}
		}
	}
	var sorted []*Module
	for _, key := range slices.Sorted(maps.Keys(modules)) {
		sorted = append(sorted, modules[key])
	}
	return sorted, nil
}

// Sources returns what finds the files that the target's positions name. It is nil for a bundle.
func (t *Target) Sources(ctx context.Context) *source.Finder {
	if t.bundled != nil {
		return nil
	}
	return source.New(t.Context(ctx), t.Package.Module.Dir)
}
