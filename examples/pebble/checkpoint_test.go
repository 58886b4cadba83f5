package pebble

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

// TestEmptyManifest shows found/empty-manifest.scenario without ijongo. It fails once the bug is fixed.
func TestEmptyManifest(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	if dir := os.Getenv("DIE_IN_OPEN"); dir != "" {
		files := errorfs.Wrap(vfs.Default, errorfs.InjectorFunc(func(op errorfs.Op) error {
			if op.Kind == errorfs.OpCreate && strings.HasSuffix(op.Path, ".log") {
				os.Exit(3)
			}
			return nil
		}))
		_, err := pebble.Open(dir, &pebble.Options{FS: files})
		t.Fatalf("Open returns: %v", err)
	}
	key, dir := []byte("key"), t.TempDir()
	db, err := pebble.Open(dir, nil)
	check(err)
	check(db.Set(key, nil, pebble.Sync))
	check(db.Close())

	openCheckpoint := func(db *pebble.DB) error {
		path := filepath.Join(t.TempDir(), "checkpoint")
		check(db.Checkpoint(path, pebble.WithFlushedWAL()))
		copied, err := pebble.Open(path, nil)
		if err != nil {
			return err
		}
		_, value, err := copied.Get(key)
		check(err)
		check(value.Close())
		return copied.Close()
	}
	db, err = pebble.Open(dir, nil)
	check(err)
	if err := openCheckpoint(db); err != nil {
		t.Errorf("without a crash: %v", err)
	}
	check(db.Close())

	child := exec.Command(os.Args[0], "-test.run=^TestEmptyManifest$")
	child.Env = append(os.Environ(), "DIE_IN_OPEN="+dir)
	if out, err := child.CombinedOutput(); child.ProcessState.ExitCode() != 3 {
		t.Fatalf("the child did not die in Open: %v\n%s", err, out)
	}
	db, err = pebble.Open(dir, nil)
	check(err)
	if err := openCheckpoint(db); err == nil || !strings.Contains(err.Error(), "malformed manifest file") {
		t.Errorf("after a crash: got %v, want a malformed manifest", err)
	}
	check(db.Flush())
	if err := openCheckpoint(db); err != nil {
		t.Errorf("after a crash and a flush: %v", err)
	}
	check(db.Close())
}
