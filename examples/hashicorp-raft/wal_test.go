package kv_test

import (
	"errors"
	"runtime"
	"testing"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"
)

// TestFullFile shows in plain Go what FuzzServers finds with log=wal and snapshots=off. When a file is full,
// raft-wal ends it, and then writes into its list of files that there is a next one. If the process
// ends between the two, here by Close, the log takes no entry any more. If this fails, raft-wal was
// fixed.
func TestFullFile(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // or else the list may be written before Close
	dir := t.TempDir()
	store := func(index uint64) error {
		list := new(metadb.BoltMetaDB)
		log, err := wal.Open(dir, wal.WithMetaStore(list), wal.WithSegmentSize(4<<10))
		if err != nil {
			t.Fatal(err)
		}
		defer list.Close()
		defer log.Close()
		return log.StoreLog(&raft.Log{Index: index, Data: make([]byte, 100)})
	}
	var err error
	index := uint64(0)
	for err == nil && index < 1000 {
		index++
		err = store(index)
	}
	if again := store(index); !errors.Is(err, wal.ErrSealed) || !errors.Is(again, wal.ErrSealed) {
		t.Errorf("entry %d: %v, and then %v", index, err, again)
	}
}

// TestRotation is the control of TestFullFile: a log that stays open goes on to its next file.
func TestRotation(t *testing.T) {
	log, err := wal.Open(t.TempDir(), wal.WithSegmentSize(4<<10))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	for i := range uint64(50) {
		if err := log.StoreLog(&raft.Log{Index: i + 1, Data: make([]byte, 100)}); err != nil {
			t.Fatal(err)
		}
	}
}
