package mirror

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Mirror is a temporary directory that has a package's modules under their absolute paths, as they were in the base.
// The directories above them have links to all else, so that a relative path in a go.mod leads where it did.
type Mirror struct {
	*lease.Lease
	root    string // the top of the changed tree
	modules []string
}

// New copies the base of the package with a listing. WithHarness keeps today's tests and sidecars of that package. The
// caller removes the mirror.
func New(ctx context.Context, base *revision.Base, l *golist.Listing, withHarness bool) (*Mirror, error) {
	former, err := formerModules(ctx, base)
	if err != nil {
		return nil, err
	}
	m := &Mirror{root: base.Root, modules: slices.Concat(Modules(base, l), former, []string{ownModule(l)})}
	if m.Lease, err = lease.Temp("base"); err != nil {
		return nil, err
	}
	if err = m.fill(ctx, filepath.VolumeName(l.Dir)+string(filepath.Separator)); err == nil {
		err = m.revert(ctx, base, l, withHarness)
	}
	if err != nil {
		return nil, errors.Join(err, m.Remove())
	}
	return m, nil
}

// Original returns a text with the original paths in place of those of the mirror.
func (m *Mirror) Original(text string) string { return strings.ReplaceAll(text, m.Path(""), "") }

// Path returns where the mirror has a file.
func (m *Mirror) Path(name string) string {
	return filepath.Join(m.Dir, "root", strings.TrimPrefix(name, filepath.VolumeName(name)))
}

// isCopied reports whether the mirror has a directory of its own for dir, and no link.
func (m *Mirror) isCopied(dir string) bool {
	return slices.ContainsFunc(m.modules, func(module string) bool { return fspath.Within(module, dir) || fspath.Within(dir, module) })
}

// fill mirrors a directory.
func (m *Mirror) fill(ctx context.Context, dir string) error {
	if err := errors.Join(ctx.Err(), os.Mkdir(m.Path(dir), 0o700)); err != nil {
		return err
	}
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrPermission) { // the way to a module is open all the same
		return err
	}
	names := ordered.Map(entries, fs.DirEntry.Name)
	for _, module := range m.modules {
		if rel, err := filepath.Rel(dir, module); err == nil && filepath.IsLocal(rel) && rel != "." {
			next, _, _ := strings.Cut(rel, string(filepath.Separator))
			names = ordered.Add(names, next)
		}
	}
	isInModule := slices.ContainsFunc(m.modules, func(module string) bool { return fspath.Within(module, dir) })
	for _, name := range names {
		path := filepath.Join(dir, name)
		leadsToModule := slices.ContainsFunc(m.modules, func(module string) bool { return fspath.Within(path, module) })
		switch info, statErr := os.Lstat(path); {
		case statErr != nil:
			err = wholefile.IgnoreMissing(statErr)
		case leadsToModule:
			err = m.fill(ctx, path)
		case name == ".git" || name == results.Home || fspath.Within(path, m.Dir) && isInModule:
		case info.IsDir() && isInModule:
			err = m.fill(ctx, path)
		case info.Mode().IsRegular() && (isInModule || fspath.Within(m.root, dir)):
			err = m.copyFile(path)
		case info.Mode()&fs.ModeSymlink != 0 && isInModule:
			err = m.copyLink(path)
		default:
			err = os.Symlink(path, m.Path(path))
		}
		if err != nil && !errors.Is(err, fs.ErrPermission) { // what the user cannot read is in no build
			return err
		}
	}
	return nil
}

func (m *Mirror) copyFile(name string) error {
	text, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	return m.write(name, text)
}

// copyLink copies a symbolic link, so that a relative one leads to the old version of its target.
func (m *Mirror) copyLink(name string) error {
	target, err := os.Readlink(name)
	if err != nil {
		return err
	}
	return os.Symlink(target, m.Path(name))
}

// write replaces a file of the mirror, or removes it if text is nil. A go.mod or go.work may name modules by their absolute paths.
func (m *Mirror) write(name string, text []byte) error {
	if base := filepath.Base(name); base == "go.mod" || base == "go.work" {
		text = bytes.ReplaceAll(text, []byte(" "+m.root), []byte(" "+m.Path(m.root)))
	}
	own, err := os.OpenRoot(m.Dir) // which follows no link to the user's files
	if err != nil {
		return err
	}
	defer own.Close()
	rel := strings.TrimPrefix(m.Path(name), m.Dir+string(filepath.Separator))
	if err := errors.Join(own.MkdirAll(filepath.Dir(rel), 0o700), own.RemoveAll(rel)); err != nil || text == nil {
		return err
	}
	return own.WriteFile(rel, text, 0o700)
}
