package etcd

import (
	"encoding/binary"
	"net/url"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/storage/backend"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.uber.org/zap"
)

// TestKilledAtFirstStart shows in plain Go what FuzzAlone finds. A member begins with an empty log,
// and then writes into it who the members are. If it is killed between the two, it finds a log at
// the next start, takes the members from there, and has none: it waits forever. If this fails,
// etcd was fixed.
func TestKilledAtFirstStart(t *testing.T) {
	c := embed.NewConfig()
	c.Dir, c.LogLevel = t.TempDir(), "fatal"
	c.ListenPeerUrls = []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
	c.ListenClientUrls = c.ListenPeerUrls
	begin := func() *embed.Etcd {
		e, err := embed.StartEtcd(c)
		if err != nil {
			t.Fatal(err)
		}
		return e
	}

	e := begin()
	node, cluster := uint64(e.Server.MemberID()), uint64(e.Server.Cluster().ID())
	e.Close()
	if err := os.RemoveAll(c.Dir); err != nil {
		t.Fatal(err)
	}
	metadata := binary.AppendUvarint([]byte{1 << 3}, node) // field 1 of a protocol buffer
	metadata = binary.AppendUvarint(append(metadata, 2<<3), cluster)
	if err := os.MkdirAll(filepath.Join(c.Dir, "member"), 0o700); err != nil {
		t.Fatal(err)
	}
	w, err := wal.Create(c.GetLogger(), filepath.Join(c.Dir, "member/wal"), metadata)
	if err != nil {
		t.Fatal(err)
	}
	w.Close()

	e = begin()
	defer e.Server.HardStop() // Close would wait until it works
	select {
	case <-e.Server.ReadyNotify():
		t.Error("the member works after all")
	case <-time.After(5 * time.Second): // it usually takes one
	}
}

// TestHalfMadeDatabase is about the file that a member makes at its first start. If the disk fails
// or the power goes before all four pages are there, the file stays, and no later start works.
func TestHalfMadeDatabase(t *testing.T) {
	db := filepath.Join(t.TempDir(), "db")
	if err := os.WriteFile(db, make([]byte, 2*os.Getpagesize()), 0o600); err != nil {
		t.Fatal(err)
	}
	defer func() {
		if recover() == nil {
			t.Error("it opens after all")
		}
	}()
	backend.NewDefaultBackend(zap.NewNop(), db).Close()
}
