package etcd

import (
	"errors"
	"fmt"
	"net/url"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
)

// TestCachedHash shows the cause of everything/found/cached-hash.scenario in plain Go: after a compaction at
// revision 0, the latest hash ignores all writes. If this fails, etcd was fixed.
func TestCachedHash(t *testing.T) {
	if !hashFollowsWrite(t, 1) {
		t.Error("after a compaction at revision 1, a write does not change the hash")
	}
	if hashFollowsWrite(t, 0) {
		t.Error("after a compaction at revision 0, a write changes the hash after all")
	}
}

func hashFollowsWrite(t *testing.T, compacted int64) bool {
	c, stop := startAlone(t, configAlone(t.TempDir()))
	defer stop()
	_, err := c.Compact(t.Context(), compacted, clientv3.WithCompactPhysical())
	must(t, err)
	before := latestHash(t, c)
	_, err = c.Put(t.Context(), "key", "value")
	must(t, err)
	return latestHash(t, c) != before
}

// TestEmptyKeyspace shows the cause of everything/found/empty-keyspace.scenario in plain Go: without a live key, the
// hash of the same revisions depends on how far a compaction has got. If this fails, etcd was fixed.
func TestEmptyKeyspace(t *testing.T) {
	if !hashIsStable(t, "key1") {
		t.Error("with a live key, the hash changes during a compaction")
	}
	if hashIsStable(t, "key") {
		t.Error("without a live key, the hash is stable after all")
	}
}

// hashIsStable deletes the keys with a prefix, and compares the hashes during and after a slow compaction.
func hashIsStable(t *testing.T, prefix string) bool {
	config := configAlone(t.TempDir())
	config.CompactionBatchLimit, config.CompactionSleepInterval = 1, 100*time.Millisecond
	c, stop := startAlone(t, config)
	defer stop()
	for i := range 20 {
		_, err := c.Put(t.Context(), fmt.Sprint("key", i%2), "value")
		must(t, err)
	}
	deleted, err := c.Delete(t.Context(), prefix, clientv3.WithPrefix())
	must(t, err)
	_, err = c.Compact(t.Context(), deleted.Header.Revision)
	must(t, err)
	during := latestHash(t, c)
	// The same compaction is refused once the first has ended.
	if _, err := c.Compact(t.Context(), deleted.Header.Revision, clientv3.WithCompactPhysical()); !errors.Is(err, rpctypes.ErrCompacted) {
		t.Fatalf("the second compaction: %v", err)
	}
	return latestHash(t, c) == during
}

func latestHash(t *testing.T, c *clientv3.Client) uint32 {
	r, err := c.HashKV(t.Context(), c.Endpoints()[0], 0)
	must(t, err)
	return r.Hash
}

func configAlone(dir string) *embed.Config {
	c := embed.NewConfig()
	c.Dir, c.LogLevel = dir, "fatal"
	c.ListenPeerUrls = []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
	c.ListenClientUrls = c.ListenPeerUrls
	return c
}

// startAlone starts the only voter of a cluster, and returns its client.
func startAlone(t *testing.T, config *embed.Config) (c *clientv3.Client, stop func()) {
	e, err := embed.StartEtcd(config)
	must(t, err)
	<-e.Server.ReadyNotify()
	c, err = clientv3.New(clientv3.Config{Endpoints: []string{e.Clients[0].Addr().String()}})
	must(t, err)
	return c, func() {
		defer e.Close()
		must(t, c.Close())
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
