//go:build unix

package bleve

import (
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/blevesearch/bleve/v2"
	"github.com/blevesearch/bleve/v2/index/scorch"
)

// TestRemovedSegment shows found/removed-segment.scenario without ijongo. It fails once the bug is fixed.
// Run it with -count=1: its limit on the size of files also applies to the log that go test keeps for its cache.
func TestRemovedSegment(t *testing.T) {
	must(t, openAfterFailedCommit(t, 1000))
	if err := openAfterFailedCommit(t, 1); err == nil || !strings.Contains(err.Error(), "error parsing mapping JSON") {
		t.Errorf("above the limit of files: got %v, want an index without a snapshot", err)
	}
}

// openAfterFailedCommit fails one commit of root.bolt, writes again, closes the index, and returns the error of opening it.
func openAfterFailedCommit(t *testing.T, files int) error {
	var limit syscall.Rlimit
	must(t, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &limit))
	scorch.RegistryAsyncErrorCallbacks["repair"] = func(error, string) {
		if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limit); err != nil {
			t.Error(err)
		}
	}
	dir := filepath.Join(t.TempDir(), "index")
	index, err := bleve.NewUsing(dir, bleve.NewIndexMapping(), scorch.Name, scorch.Name, map[string]any{
		"asyncErrorCallbackName": "repair", "scorchPersisterOptions": map[string]int{"PersisterNapUnderNumFiles": files},
	})
	must(t, err)
	time.Sleep(time.Second) // until the persister is idle
	// A segment fits, and the pages of root.bolt do not.
	must(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 4096, Max: limit.Max}))
	if index.Index("id", map[string]string{"kind": "member"}) == nil {
		t.Fatal("the commit succeeds")
	}
	must(t, index.SetInternal([]byte("key"), []byte("value")))
	time.Sleep(time.Second) // until older snapshots are removed
	must(t, index.Close())
	if index, err = bleve.Open(dir); err != nil {
		return err
	}
	return index.Close()
}
