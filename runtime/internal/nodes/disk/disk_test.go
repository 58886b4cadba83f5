//go:build go1.27

package disk

import (
	"maps"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// written returns a disk with the files wal and meta. Each has one synced record, and three that are not.
func written() (d Disk) {
	for _, name := range []string{"wal", "meta"} {
		for i := range 4 {
			d.Open(name).Append(i)
		}
		d.Open(name).Sync(1)
	}
	return d
}

func TestCrash(t *testing.T) {
	for _, c := range []struct {
		crash     course.Crash
		wal, meta int
	}{
		{course.Crash{Loses: course.LosesNothing}, 4, 4},
		{course.Crash{Loses: course.LosesAll}, 1, 1},
		{course.Crash{Loses: course.LosesTail}, 3, 3},
		{course.Crash{Loses: course.LosesAll, File: "meta"}, 4, 1},
	} {
		d := written()
		lost := d.Crash(c.crash, 1)
		if wal, meta := d.Open("wal").Len(), d.Open("meta").Len(); wal != c.wal || meta != c.meta || lost != 8-wal-meta {
			t.Errorf("%+v leaves %d and %d records, and reports %d lost", c.crash, wal, meta, lost)
		}
	}
}

func TestTheSeedKeepsAnyUnsyncedPrefix(t *testing.T) {
	kept := map[int]bool{}
	for seed := range uint64(200) {
		d := written()
		d.Crash(course.Crash{Loses: course.LosesSome}, seed)
		kept[d.Open("wal").Len()] = true
	}
	if got := slices.Sorted(maps.Keys(kept)); !slices.Equal(got, []int{1, 2, 3, 4}) {
		t.Errorf("%v records are kept, want 1 to 4", got)
	}
}

func TestAKillSyncsNothing(t *testing.T) {
	d := written()
	if d.Crash(course.Crash{Loses: course.LosesNothing}, 1); !d.IsExposed() || !d.IsTrusted() {
		t.Error("the records that a kill has left count as safe")
	}
	d.Open("wal").Sync(4)
	if lost := d.Crash(course.Crash{Loses: course.LosesAll}, 1); lost != 3 || d.IsExposed() {
		t.Errorf("a power cut after the kill loses %d records, want the 3 of meta", lost)
	}
}

func TestAnErasedDiskHasEmptyFiles(t *testing.T) {
	d := written()
	if d.Erase(); d.Open("other").Len() != 0 || d.Open("wal").Len() != 0 {
		t.Error("a record has outlasted Erase")
	}
}
