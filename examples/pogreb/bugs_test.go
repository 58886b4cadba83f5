package pogreb

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/akrylysov/pogreb"
	"github.com/akrylysov/pogreb/fs"
)

// These tests show the scenarios in found without ijongo, with pogreb's own sizes. Each fails once its bug is fixed.

var key, value = []byte("key"), []byte("value")

func TestDuplicateKey(t *testing.T) {
	for _, overwrite := range []bool{false, true} {
		db := open(t, t.TempDir(), newDisk())
		const n = 2000 // enough for several overflow buckets with any hash seed
		for i := range n {
			must(t, db.Put(fmt.Append(nil, i), value))
		}
		for i := range n {
			if overwrite {
				must(t, db.Put(fmt.Append(nil, i), value))
			}
			must(t, db.Delete(fmt.Append(nil, i)))
		}
		left := 0
		for i := range n {
			if has(t, db, fmt.Append(nil, i)) {
				left++
			}
		}
		if (left > 0) != overwrite {
			t.Errorf("overwrite %v: %d deleted keys are left", overwrite, left)
		}
	}
}

func TestTornRecord(t *testing.T) {
	for _, torn := range []bool{false, true} {
		dir := t.TempDir()
		must(t, open(t, dir, fs.OS).Put([]byte("interrupted"), make([]byte, 1000)))
		dir = kill(t, dir)
		if torn {
			must(t, os.Truncate(filepath.Join(dir, "00000-1.psg"), 1024))
		}
		must(t, open(t, dir, fs.OS).Put(key, value))
		if lost := !has(t, open(t, kill(t, dir), fs.OS), key); lost != torn {
			t.Errorf("torn %v: lost %v", torn, lost)
		}
	}
}

func TestUnsyncedClose(t *testing.T) {
	for _, closed := range []bool{false, true} {
		dir, disk := t.TempDir(), newDisk()
		db, err := pogreb.Open(dir, &pogreb.Options{BackgroundSyncInterval: -1, FileSystem: disk})
		must(t, err)
		must(t, db.Put(key, value))
		if closed {
			must(t, db.Close())
		}
		if lost := !has(t, open(t, disk.cutPower(t, dir), fs.OS), key); lost != closed {
			t.Errorf("closed %v: lost %v", closed, lost)
		}
	}
}

func TestUnsyncedCompaction(t *testing.T) {
	for _, synced := range []bool{true, false} {
		dir, disk := t.TempDir(), newDisk()
		db := open(t, dir, disk)
		must(t, db.Put(key, value))
		must(t, db.Put([]byte("garbage"), make([]byte, 32<<20)))
		must(t, db.Delete([]byte("garbage")))
		_, err := db.Compact()
		must(t, err)
		if synced {
			must(t, db.Sync())
		}
		if lost := !has(t, open(t, disk.cutPower(t, dir), fs.OS), key); lost == synced {
			t.Errorf("synced %v: lost %v", synced, lost)
		}
	}
}

func TestZeroHeader(t *testing.T) {
	// A power failure keeps the name of a new segment, and perhaps its size, but not its header.
	for _, size := range []int{0, 512} {
		dir := t.TempDir()
		must(t, open(t, dir, fs.OS).Put(key, value))
		dir = kill(t, dir)
		must(t, os.WriteFile(filepath.Join(dir, "00001-2.psg"), make([]byte, size), 0o666))
		if size == 0 {
			open(t, dir, fs.OS)
		} else if _, err := pogreb.Open(dir, nil); err == nil || !strings.Contains(err.Error(), "database is corrupted") {
			t.Errorf("got %v, want a corrupted database", err)
		}
	}
}

// A disk records the size of a file in place of an fsync.
type disk struct {
	fs.FileSystem
	synced map[string]int64
}

type file struct {
	fs.File
	synced map[string]int64
}

func newDisk() disk { return disk{fs.OS, map[string]int64{}} }

func (d disk) OpenFile(name string, flag int, perm os.FileMode) (fs.File, error) {
	f, err := d.FileSystem.OpenFile(name, flag, perm)
	return file{f, d.synced}, err
}

func (f file) Sync() error {
	info, err := f.Stat()
	if err == nil {
		f.synced[info.Name()] = info.Size()
	}
	return err
}

// cutPower returns a copy of dir in which files end where they did at their last fsync.
func (d disk) cutPower(t *testing.T, dir string) string {
	dir = kill(t, dir)
	entries, err := os.ReadDir(dir)
	must(t, err)
	for _, e := range entries {
		must(t, os.Truncate(filepath.Join(dir, e.Name()), d.synced[e.Name()]))
	}
	return dir
}

// kill returns a copy of dir, which is what a killed process leaves.
func kill(t *testing.T, dir string) string {
	copied := t.TempDir()
	must(t, os.CopyFS(copied, os.DirFS(dir)))
	return copied
}

func open(t *testing.T, dir string, files fs.FileSystem) *pogreb.DB {
	t.Helper()
	db, err := pogreb.Open(dir, &pogreb.Options{BackgroundSyncInterval: -1, FileSystem: files})
	must(t, err)
	t.Cleanup(func() { must(t, db.Close()) })
	return db
}

func has(t *testing.T, db *pogreb.DB, key []byte) bool {
	t.Helper()
	found, err := db.Has(key)
	must(t, err)
	return found
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
