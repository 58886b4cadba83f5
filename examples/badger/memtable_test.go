package badger

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// TestNoMemtable shows found/full-disk.scenario without ijongo. It fails once the bug is fixed.
func TestNoMemtable(t *testing.T) {
	if p := readAfterRotation(t, "unrelated"); p != nil {
		t.Fatalf("after a rotation that succeeds: %v", p)
	}
	if p := readAfterRotation(t, "00002.mem"); p == nil {
		t.Fatal("after a rotation that fails: the read does not panic")
	}
}

// readAfterRotation overfills the first memtable while a directory takes up a name, and returns the panic of a later read.
func readAfterRotation(t *testing.T, name string) (panicked any) {
	db := open(t)
	obstacle := filepath.Join(db.Opts().Dir, name)
	must(t, os.Mkdir(obstacle, 0o777))
	for i := range 200 {
		if err := set(db, fmt.Sprint(i), []byte("value")); err != nil {
			t.Log(err)
			break
		}
	}
	must(t, os.Remove(obstacle))

	defer func() { panicked = recover() }()
	must(t, get(db, "0"))
	return nil
}

// open returns a small database that syncs each commit.
func open(t *testing.T) *badger.DB {
	db, err := badger.Open(badger.DefaultOptions(t.TempDir()).WithSyncWrites(true).WithLogger(nil).
		WithMemTableSize(8 << 10).WithValueThreshold(32).WithValueLogFileSize(1 << 20))
	must(t, err)
	t.Cleanup(func() { must(t, db.Close()) })
	return db
}

func set(db *badger.DB, key string, value []byte) error {
	return db.Update(func(txn *badger.Txn) error { return txn.Set([]byte(key), value) })
}

func get(db *badger.DB, key string) error {
	return db.View(func(txn *badger.Txn) error { _, err := txn.Get([]byte(key)); return err })
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
