// Package clean finds and removes what ijongo can build again.
//
// It names what it removes instead of what it keeps, so that failures, corpora,
// coverage and the user's own files are safe wherever they are.
package clean

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Cleaner removes caches and builds.
type Cleaner struct {
	DryRun bool                          // only report
	Report func(path string, size int64) // called for each cache or build that is removed
}

// Caches removes the caches that all modules of the user share: the edited standard library,
// the notes on earlier builds, and the sources and types beside the go command's build cache.
func (c *Cleaner) Caches(ctx context.Context) error {
	var errs []error
	if user, err := goenv.From(ctx).CacheDir(); err == nil { // otherwise nothing was cached
		for _, name := range []string{"goroot", "builds"} {
			dir := filepath.Join(user, "ijongo", name)
			errs = append(errs, c.remove(dir, dir))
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
		default:
			errs = append(errs, c.build(filepath.Clean(path)))
		}
		return ctx.Err()
	})
	return errors.Join(append(errs, err)...)
}

// built matches what package campaign/build writes. The key is first: without it the
// rest is not taken for a complete build.
var built = []string{"key", "drift", "target.test", "target.test.new", "plain.test", "programs", "copy", ".ijongo-copy-*"}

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
	var paths []string
	for _, pattern := range built {
		names, err := fs.Glob(os.DirFS(dir), pattern)
		if err != nil {
			return err
		}
		for _, name := range names {
			paths = append(paths, filepath.Join(dir, name))
		}
	}
	if err := c.remove(dir, paths...); err != nil || c.DryRun {
		return err
	}
	if rest, err := os.ReadDir(dir); err != nil || len(rest) > 0 {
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
	_, err := rewrite.ReadManifest(dir)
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
