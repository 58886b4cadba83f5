package clean

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/slot"
)

func TestTrim(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("TMPDIR", home)
	ctx := goenv.Env{"XDG_CACHE_HOME=" + home}.Context(t.Context())
	check := func(errs ...error) {
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
	}
	store, err := slot.InCache(ctx)
	check(err)
	now := time.Now()
	old := now.Add(-2 * life)
	build := func(owner, purpose string, used time.Time) string {
		l, err := store.Take(owner, purpose)
		check(err)
		l.Release()
		check(os.Chtimes(l.Dir, used, used))
		return l.Dir
	}
	overlay := func(name string, read time.Time) string {
		dir := filepath.Join(string(store), "..", overlaysDir, name)
		file := filepath.Join(dir, "overlay.json")
		check(os.MkdirAll(dir, 0o777), os.WriteFile(file, nil, 0o666), os.Chtimes(file, read, old), os.Chtimes(dir, old, old))
		return dir
	}
	leased := func(dir string) string {
		l, err := lease.Share(dir)
		check(err, os.Chtimes(dir, old, old))
		t.Cleanup(l.Release)
		return dir
	}
	tests := []struct {
		what, dir string
		stays     bool
	}{
		{"a recent build", build(home, "a", now), true},
		{"an old build", build(home, "b", old), false},
		{"the build of a long search", leased(build(home, "c", old)), true},
		{"the build of a deleted package", build(filepath.Join(home, "gone"), "a", now), false},
		{"an old overlay", overlay("a", old), false},
		{"an overlay that an earlier release uses", overlay("b", now), true},
		{"the overlay of a long search", leased(overlay("c", old)), true},
	}
	check(Trim(ctx))
	for _, test := range tests {
		if _, err := os.Stat(test.dir); (err == nil) != test.stays {
			t.Errorf("%s should stay: %t, but Stat returns %v", test.what, test.stays, err)
		}
	}
}
