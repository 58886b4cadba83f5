package etcd

import (
	"path/filepath"
	"testing"

	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
)

// TestReplacedEntries shows in plain Go what FuzzCrowd finds. A new leader replaces the last three
// entries of a member by one, which the next snapshot includes. After a restart the other two
// are back. If this fails, etcd was fixed.
func TestReplacedEntries(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "wal")
	w, err := wal.Create(zap.NewNop(), dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	save := func(term uint64, from, to uint64) {
		var entries []*raftpb.Entry
		for i := from; i <= to; i++ {
			entries = append(entries, &raftpb.Entry{Term: &term, Index: &i})
		}
		if err := w.Save(&raftpb.HardState{Term: &term, Commit: &from}, entries); err != nil {
			t.Fatal(err)
		}
	}
	save(1, 1, 5)
	save(2, 3, 3)
	snapshot := &walpb.Snapshot{Index: new(uint64(3)), Term: new(uint64(2)), ConfState: &raftpb.ConfState{}}
	if err := w.SaveSnapshot(snapshot); err != nil {
		t.Fatal(err)
	}
	w.Close()

	if w, err = wal.Open(zap.NewNop(), dir, snapshot); err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	_, _, entries, err := w.ReadAll()
	if err != nil || len(entries) == 0 {
		t.Fatalf("entries %v, %v after all", entries, err)
	}
	t.Log("after the snapshot of term 2 comes", entries[0])
}
