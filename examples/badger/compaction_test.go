package badger

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// TestFailedCompaction shows found/failed-compaction.scenario without ijongo. It fails once the bug is fixed.
func TestFailedCompaction(t *testing.T) {
	if err := readAfterCompaction(t, "unrelated"); err != nil {
		t.Fatalf("after a compaction that succeeds: %v", err)
	}
	// The flush creates the first table. This file keeps the compaction from creating the second.
	if err := readAfterCompaction(t, "000002.sst"); err != badger.ErrKeyNotFound {
		t.Fatalf("after a compaction that fails: got %v, want the key to be lost", err)
	}
}

// readAfterCompaction commits a key, creates a file, compacts, and returns the error of reading the key.
func readAfterCompaction(t *testing.T, file string) error {
	key := []byte("key")
	options := badger.DefaultOptions(t.TempDir()).WithSyncWrites(true).WithCompactL0OnClose(true).WithLogger(nil)
	db, err := badger.Open(options)
	must(t, err)
	must(t, db.Update(func(txn *badger.Txn) error { return txn.Set(key, []byte("value")) }))
	must(t, os.WriteFile(filepath.Join(options.Dir, file), nil, 0o666))
	must(t, db.Close())

	db, err = badger.Open(options)
	must(t, err)
	defer func() { must(t, db.Close()) }()
	return db.View(func(txn *badger.Txn) error { _, err := txn.Get(key); return err })
}
