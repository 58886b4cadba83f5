package origin

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/change/mirror"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Base is the code before a change. The caller closes it.
type Base struct {
	Change *change.Set

	mirrors map[mirrorKey]*mirror.Mirror
}

type mirrorKey struct {
	pkgDir      string
	withHarness bool
}

// Close removes the copies.
func (b *Base) Close() (err error) {
	for _, m := range b.mirrors {
		err = errors.Join(err, m.Remove())
	}
	return err
}

// hasOtherHarness reports whether the tests or sidecars of a target's package have changed.
func (b *Base) hasOtherHarness(t *target.Target) bool {
	return slices.ContainsFunc(b.Change.Names(), func(name string) bool {
		return mirror.IsHarness(name) && filepath.Dir(name) == t.Package.Dir
	})
}

// unmirrored returns a text with the paths of the repository in place of those of the copies.
func (b *Base) unmirrored(text string) string {
	for _, m := range b.mirrors {
		text = m.Original(text)
	}
	return strings.ReplaceAll(text, b.Change.Base.Root+string(filepath.Separator), "")
}

// target returns t with the code of the base. WithHarness keeps today's tests and sidecars of its package.
func (b *Base) target(ctx context.Context, t *target.Target, withHarness bool) (*target.Target, error) {
	if change.Module(t.Info.Changed) != "" {
		return t.OnBase(ctx, t.Package.Dir)
	}
	key := mirrorKey{t.Package.Dir, withHarness}
	if b.mirrors[key] == nil {
		m, err := b.newMirror(ctx, t, withHarness)
		if err != nil {
			return nil, err
		}
		if b.mirrors == nil {
			b.mirrors = map[mirrorKey]*mirror.Mirror{}
		}
		b.mirrors[key] = m
	}
	base, err := t.OnBase(ctx, b.mirrors[key].Path(t.Package.Dir))
	if err != nil {
		return nil, err
	}
	listing, err := base.Listing(ctx)
	if err != nil {
		return nil, err
	}
	modules := mirror.Modules(b.Change.Base, listing)
	if own := ordered.Find(modules, func(dir string) bool { return !fspath.Within(b.mirrors[key].Dir, dir) }); own != "" {
		err = fmt.Errorf("its build has today's %s (unset GOWORK, and name modules by relative paths)", own)
	}
	return base, err
}

// newMirror copies the base of a target.
func (b *Base) newMirror(ctx context.Context, t *target.Target, withHarness bool) (*mirror.Mirror, error) {
	listing, err := t.Listing(ctx)
	if err != nil {
		return nil, err
	}
	if err := mirror.Check(b.Change.Base, listing); err != nil {
		return nil, err
	}
	m, err := mirror.New(ctx, b.Change.Base, listing, withHarness)
	if err != nil {
		return nil, err
	}
	// The stored scenarios have run already, and would delay the search of the base.
	if err := os.RemoveAll(m.Path(filepath.Join(t.Package.Dir, "testdata", "scenarios"))); err != nil {
		return nil, errors.Join(err, m.Remove())
	}
	return m, nil
}
