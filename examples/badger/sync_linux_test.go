package badger

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// TestFailedSync shows the cause of found/failed-sync.scenario without ijongo. It fails once the bug is fixed.
func TestFailedSync(t *testing.T) {
	if err := commitWithoutSync(t, "00001.mem"); err == nil {
		t.Fatal("the write-ahead log is not synced, and the commit succeeds")
	}
	if err := commitWithoutSync(t, "000001.vlog"); err != nil {
		t.Fatalf("the value log is not synced: got %v, want the commit to succeed", err)
	}
}

// commitWithoutSync commits a value of the value log while each msync of a file fails.
func commitWithoutSync(t *testing.T, file string) error {
	db := open(t)
	defer failMsync(t, filepath.Join(db.Opts().Dir, file))()
	return set(db, "key", make([]byte, 100))
}

// TestHoleInLog shows found/log-hole.scenario without ijongo. It fails once the bug is fixed.
func TestHoleInLog(t *testing.T) {
	if err := readAfterFailedCommit(t, false); err != nil {
		t.Fatalf("if the failed write has reached the disk: %v", err)
	}
	if err := readAfterFailedCommit(t, true); err != badger.ErrKeyNotFound {
		t.Fatalf("if it has not: got %v, want the later key to be lost", err)
	}
}

// readAfterFailedCommit commits a key after a commit whose msync has failed, and reads it from a copy of the files.
// If dropped, the copy lacks the failed commit's value, as a disk does whose write has failed.
func readAfterFailedCommit(t *testing.T, dropped bool) error {
	const log = "00001.mem"
	db, value := open(t), []byte("never synced")
	repair := failMsync(t, filepath.Join(db.Opts().Dir, log))
	err := set(db, "failed", value)
	repair()
	if err == nil {
		t.Fatal("the commit succeeds without msync")
	}
	must(t, get(db, "failed")) // although Commit promises that an error leaves the tree as it was
	must(t, set(db, "later", []byte("value")))

	crashed := t.TempDir()
	must(t, os.CopyFS(crashed, os.DirFS(db.Opts().Dir)))
	if dropped {
		data, err := os.ReadFile(filepath.Join(crashed, log))
		must(t, err)
		must(t, os.WriteFile(filepath.Join(crashed, log), bytes.ReplaceAll(data, value, make([]byte, len(value))), 0o666))
	}
	again, err := badger.Open(db.Opts().WithDir(crashed).WithValueDir(crashed))
	must(t, err)
	defer func() { must(t, again.Close()) }()
	return get(again, "later")
}

// failMsync unmaps the last, unused page of a file: msync fails for a range with a hole.
func failMsync(t *testing.T, path string) (repair func()) {
	size := uintptr(os.Getpagesize())
	page := mappingEnd(t, path) - size
	if _, _, errno := syscall.Syscall(syscall.SYS_MUNMAP, page, size, 0); errno != 0 {
		t.Fatal(errno)
	}
	if _, _, errno := syscall.Syscall(syscall.SYS_MSYNC, page-size, 2*size, syscall.MS_SYNC); errno == 0 {
		t.Fatal("msync still succeeds")
	}
	return func() {
		const flags = syscall.MAP_FIXED | syscall.MAP_PRIVATE | syscall.MAP_ANON
		if _, _, errno := syscall.Syscall6(syscall.SYS_MMAP, page, size, syscall.PROT_READ, flags, ^uintptr(0), 0); errno != 0 {
			t.Fatal(errno)
		}
	}
}

func mappingEnd(t *testing.T, path string) uintptr {
	maps, err := os.ReadFile("/proc/self/maps")
	must(t, err)
	for line := range strings.Lines(string(maps)) {
		if strings.HasSuffix(line, path+"\n") {
			var start, end uintptr
			_, err := fmt.Sscanf(line, "%x-%x", &start, &end)
			must(t, err)
			return end
		}
	}
	t.Fatalf("%s is not mapped", path)
	return 0
}
