// Package clean finds and removes what ijongo can build again.
//
// It names what it removes instead of what it keeps, so that failures, corpora,
// coverage and the user's own files are safe wherever they are.
package clean

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/internal/gobuild/slot"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Cleaner removes caches and builds.
type Cleaner struct {
	DryRun bool                          // only report
	Report func(path string, size int64) // called for each cache or build that is removed

	removed []string // so that a dry run reports nothing twice
}

var errInUse = errors.New("in use, so it is kept (wait for the other ijongo command to end)")

// Caches removes the caches that all modules of the user share: the edited standard library,
// the builds, the listings of packages, and the sources and types beside the go command's build cache.
// It keeps them all while another command runs.
func (c *Cleaner) Caches(ctx context.Context) error {
	var errs []error
	if !c.DryRun {
		errs = append(errs, lease.TrimTemp())
	}
	if cache, err := cacheDir(ctx); err == nil && isDir(cache+string(filepath.Separator)) { // otherwise nothing was cached
		l, err := take(cache)
		if err != nil {
			return errors.Join(append(errs, err)...)
		}
		defer l.Release()
		for _, name := range []string{overlaysDir, "builds"} {
			dir := filepath.Join(cache, name)
			errs = append(errs, c.remove(dir, dir))
		}
		for _, dir := range slot.Store(filepath.Join(cache, slot.Name)).All() {
			errs = append(errs, c.removeSlot(dir))
		}
	}
	out, err := module.Go(ctx, ".", "env", "GOCACHE")
	if gocache := strings.TrimSpace(string(out)); err == nil && filepath.IsAbs(gocache) { // not "off"
		dir := filepath.Join(gocache, "ijongo")
		err = c.remove(dir, dir)
	}
	return errors.Join(append(errs, err)...)
}

// Builds removes the binaries and instrumented copies of the campaigns and test runs in
// and below root. It goes on after errors, and returns them all. A directory that is
// in use is one.
func (c *Cleaner) Builds(ctx context.Context, root string) error {
	var errs []error
	// The separator makes the walk follow a root that is a symbolic link.
	err := filepath.WalkDir(root+string(filepath.Separator), func(path string, d fs.DirEntry, err error) error {
		switch {
		case d != nil && errors.Is(err, fs.ErrNotExist): // just removed
		case err != nil:
			errs = append(errs, err)
		case !d.IsDir():
		case d.Name() == ".git" || isCopy(path):
			return fs.SkipDir
		case slot.Owner(path) != "": // the cache has not been usable
			errs = append(errs, c.removeSlot(path))
			return fs.SkipDir
		default:
			errs = append(errs, c.build(filepath.Clean(path)))
		}
		return ctx.Err()
	})
	return errors.Join(append(errs, err, c.slotsBelow(ctx, root))...)
}

// slotsBelow removes what the cache has of the packages in and below root.
func (c *Cleaner) slotsBelow(ctx context.Context, root string) error {
	store, err := slot.InCache(ctx)
	if err != nil {
		return nil // nothing was cached
	}
	if root, err = filepath.Abs(root); err != nil {
		return err
	}
	for _, dir := range store.All() {
		if rel, unrelated := filepath.Rel(root, slot.Owner(dir)); unrelated == nil && filepath.IsLocal(rel) {
			err = errors.Join(err, c.removeSlot(dir))
		}
	}
	return err
}

// removeSlot removes a build unless it is in use. The output of ijongo instrument is none.
func (c *Cleaner) removeSlot(dir string) error {
	dir, err := filepath.Abs(dir)
	if err != nil || filepath.Base(slot.Owner(dir)) == results.Home || slices.Contains(c.removed, dir) {
		return err
	}
	c.removed = append(c.removed, dir)
	l, err := take(dir)
	if err != nil {
		return err
	}
	defer l.Release()
	total, err := size(dir)
	if err == nil && !c.DryRun {
		err = l.Remove()
	}
	if err == nil {
		c.Report(dir, total)
	}
	return err
}

func take(dir string) (*lease.Lease, error) {
	l, err := lease.Take(dir)
	if errors.Is(err, lease.ErrBusy) {
		return nil, fmt.Errorf("%s: %w", dir, errInUse)
	}
	return l, err
}

// built is what package cmd/internal/build writes, or has written in earlier releases. The key is first: without it
// the rest is not taken for a complete build.
var built = []string{"key", "drift", "target.test", "target.test.new", "plain.test", "programs", "copy"}

// build removes the build of dir, if that is the directory of a campaign or of ijongo test.
func (c *Cleaner) build(dir string) error {
	if info, err := os.Lstat(filepath.Join(dir, results.LockFile)); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	if copied := filepath.Join(dir, "copy"); isCopy(copied) {
		return locked(dir, func() error { return c.remove(copied, copied) })
	}
	build := filepath.Join(dir, "build")
	if !isDir(build) || !isCampaign(dir) && !isCampaign(filepath.Join(dir, "..")) { // the parent, if it has a -name
		return nil
	}
	return locked(dir, func() error { return c.campaignBuild(build) })
}

func (c *Cleaner) campaignBuild(dir string) error {
	if linked, err := os.Readlink(filepath.Join(dir, "copy")); err == nil && slot.Owner(filepath.Dir(linked)) != "" {
		if err := c.removeSlot(filepath.Dir(linked)); err != nil {
			return err
		}
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	var paths []string
	for _, name := range built {
		paths = append(paths, filepath.Join(dir, name))
	}
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), ".ijongo-copy-") {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	isUsers := func(e fs.DirEntry) bool { return !slices.Contains(paths, filepath.Join(dir, e.Name())) }
	if slices.ContainsFunc(entries, isUsers) { // the directory stays, so it is not what is reported
		for _, path := range paths {
			err = errors.Join(err, c.remove(path, path))
		}
		return err
	}
	if err := c.remove(dir, paths...); err != nil || c.DryRun {
		return err
	}
	return os.Remove(dir)
}

// isCampaign reports whether dir has the files that every campaign begins with. A campaign that has only been
// built has no campaign.json yet, and a campaign that git has stored has no empty directories.
func isCampaign(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "campaign.json"))
	return err == nil || isDir(filepath.Join(dir, "failures")) && isDir(filepath.Join(dir, "corpus"))
}

func isCopy(dir string) bool {
	_, err := manifest.ReadManifest(dir)
	return err == nil
}

func isDir(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && info.IsDir()
}

// locked calls f with the lock that a campaign or a test run holds on dir.
func locked(dir string, f func() error) error {
	lock, err := results.Lock(dir, errors.New("in use, so its build is kept (wait for the search or the tests to end)"))
	if err != nil {
		return err
	}
	defer lock.Close()
	return f()
}

// remove removes those of the paths that exist, and reports them as one under name.
func (c *Cleaner) remove(name string, paths ...string) error {
	paths = slices.DeleteFunc(paths, func(path string) bool {
		_, err := os.Lstat(path)
		return errors.Is(err, fs.ErrNotExist)
	})
	var total int64
	for _, path := range paths {
		n, err := size(path)
		if err == nil && !c.DryRun {
			err = os.RemoveAll(path)
		}
		if err != nil {
			return err
		}
		total += n
	}
	if len(paths) > 0 {
		c.Report(name, total)
	}
	return nil
}

// size returns the total size of the regular files in and below path.
func size(path string) (total int64, err error) {
	err = filepath.WalkDir(path, func(_ string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		info, err := d.Info()
		if err == nil {
			total += info.Size()
		}
		return err
	})
	return total, err
}
