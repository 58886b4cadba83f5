package pebble

import (
	"errors"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/cockroachdb/pebble/v2/wal"
)

// TestStuckFailover shows found/stuck-failover.scenario without ijongo. It fails once the bug is fixed.
func TestStuckFailover(t *testing.T) {
	if !commits(t, 4, time.Minute) {
		t.Error("after four failed writes, Set does not return")
	}
	if commits(t, 5, 5*time.Second) {
		t.Error("after five failed writes, Set returns")
	}
}

// commits reports whether a Set returns in time if so many writes to the log fail, and all later ones succeed.
func commits(t *testing.T, failures int32, timeout time.Duration) bool {
	var left atomic.Int32
	files := errorfs.Wrap(vfs.NewMem(), errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpFileWrite && strings.HasSuffix(op.Path, ".log") && left.Add(-1) >= 0 {
			return syscall.EIO
		}
		return nil
	}))
	failover := &pebble.WALFailoverOptions{Secondary: wal.Dir{FS: files, Dirname: "secondary"}}
	db, err := pebble.Open("data", &pebble.Options{FS: files, WALFailover: failover})
	if err != nil {
		t.Fatal(err)
	}
	left.Store(failures)
	done := make(chan error, 1)
	go func() { done <- db.Set([]byte("key"), nil, pebble.Sync) }()
	select {
	case err := <-done:
		if err := errors.Join(err, db.Close()); err != nil {
			t.Fatal(err)
		}
		return true
	case <-time.After(timeout):
		// The limit of ten files for a log, which is a known problem, is not reached.
		if switches := db.Metrics().WAL.Failover.DirSwitchCount; switches != 4 || left.Load() != 0 {
			t.Errorf("got %d switches and %d failures left, want 4 and 0", switches, left.Load())
		}
		return false
	}
}
