package slot

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/base/lease"
)

func take(t *testing.T, s Store, owner, purpose string) *lease.Lease {
	l, err := s.Take(owner, purpose)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(l.Release)
	return l
}

// The go command's cache depends on the directory.
func TestSameSlotUnlessInUse(t *testing.T) {
	s := Store(filepath.Join(t.TempDir(), Name))
	first := take(t, s, "/m", "")
	if second := take(t, s, "/m", ""); second.Dir == first.Dir {
		t.Error("two builds share a slot")
	}
	first.Release()
	if other := take(t, s, "/m", "race"); other.Dir == first.Dir || len(other.Dir) != len(first.Dir) {
		t.Errorf("another purpose has %s, after %s", other.Dir, first.Dir)
	}
	if again := take(t, s, "/m", ""); again.Dir != first.Dir {
		t.Errorf("the next build has %s, want %s", again.Dir, first.Dir)
	}
}

func TestSpareSlots(t *testing.T) {
	s := Store(filepath.Join(t.TempDir(), Name))
	owner := t.TempDir()
	var dirs []string
	for i := range mostPerOwner + 2 {
		dirs = append(dirs, take(t, s, owner, fmt.Sprint(i)).Dir)
	}
	if got := s.Stale(time.Time{}); got != nil {
		t.Errorf("slots of today are stale: %v", got)
	}
	for i, dir := range dirs {
		used := time.Now().AddDate(0, 0, -2-i)
		if err := os.Chtimes(dir, used, used); err != nil {
			t.Fatal(err)
		}
	}
	if got := s.Stale(time.Time{}); !slices.Equal(got, dirs[mostPerOwner:]) {
		t.Errorf("stale are %v, want %v", got, dirs[mostPerOwner:])
	}
}
