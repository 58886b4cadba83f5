package clean

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/slot"
)

// life is how long a build or an overlay is kept after its last use.
const life = 30 * 24 * time.Hour

// overlaysDir is where package simulator writes, in the cache.
const overlaysDir = "goroot"

func cacheDir(ctx context.Context) (string, error) {
	user, err := goenv.From(ctx).CacheDir()
	return filepath.Join(user, "ijongo"), err
}

// Protect keeps [Cleaner.Caches] from removing what a command is about to build with.
func Protect(ctx context.Context) (*lease.Lease, error) {
	dir, err := cacheDir(ctx)
	if err == nil {
		err = os.MkdirAll(dir, 0o777)
	}
	if err != nil {
		return nil, err
	}
	return lease.Await(dir)
}

// Trim removes the temporary directories of killed commands, and the builds and overlays that nobody uses any more.
func Trim(ctx context.Context) error {
	errs := []error{lease.TrimTemp()}
	for _, dir := range stale(ctx, time.Now().Add(-life)) {
		if info, err := os.Lstat(dir); err != nil || !posix.Owns(info) {
			continue
		}
		if err := lease.Remove(dir); !errors.Is(err, lease.ErrBusy) {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// stale returns the directories in the cache that have been of no use since a time.
func stale(ctx context.Context, since time.Time) []string {
	cache, err := cacheDir(ctx)
	if err != nil {
		return nil // nothing was cached
	}
	dirs := slot.Store(filepath.Join(cache, slot.Name)).Stale(since)
	overlays, _ := os.ReadDir(filepath.Join(cache, overlaysDir)) // there may be none
	for _, e := range overlays {
		dir := filepath.Join(cache, overlaysDir, e.Name())
		// Earlier releases and users of ijongo overlay take no lease, but their go commands read this file.
		read := posix.LastRead(filepath.Join(dir, "overlay.json"))
		if e.IsDir() && lease.LastUse(dir).Before(since) && read.Before(since) {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}
