//go:build go1.27

// Package disk has the files of records that nodes.Open returns, and what a crash leaves of them. A node's directory is
// on the simulator's disk instead; see package goroutines.
package disk

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A Disk has the files of a machine. The spare capacity of the slice keeps the emptied files of earlier runs, which
// Open reuses to avoid allocations.
type Disk []*File

// Erase removes all files.
func (d *Disk) Erase() {
	for _, f := range *d {
		f.truncate(0)
	}
	*d = (*d)[:0]
}

// Open returns a file, which is empty if it is new.
func (d *Disk) Open(name string) *File {
	for _, f := range *d {
		if f.Name == name {
			return f
		}
	}
	last := len(*d)
	*d = slices.Grow(*d, 1)[:last+1] // unlike append, this keeps a file of an earlier run
	if (*d)[last] == nil {
		(*d)[last] = new(File)
	}
	(*d)[last].Name = name
	return (*d)[last]
}

// Crash drops the unsynced records that a crash loses, and returns their number. What survives a power cut is on the
// disk. After a kill it is still only in the page cache.
func (d Disk) Crash(c course.Crash, seed uint64) (lost int) {
	for _, f := range d {
		kept := len(f.records)
		switch {
		case c.Loses == course.LosesNothing:
			f.found = kept
			continue
		case c.File != "" && c.File != f.Name:
		case c.Loses == course.LosesAll:
			kept = f.synced
		case c.Loses == course.LosesTail:
			kept = max(f.synced, kept-1)
		case c.Loses == course.LosesSome:
			kept = f.drawKept(seed)
		}
		lost += len(f.records) - kept
		f.truncate(kept)
	}
	return lost
}

// WriteBack makes all records survive a power cut, without a call of the node.
func (d Disk) WriteBack() {
	for _, f := range d {
		f.synced = len(f.records)
	}
}

// IsTrusted reports whether the node has not synced some file since a crash has left records there.
func (d Disk) IsTrusted() bool {
	return slices.ContainsFunc(d, func(f *File) bool { return f.found > 0 })
}

// IsExposed reports whether a power cut could still lose records that a killed process has left.
func (d Disk) IsExposed() bool {
	return slices.ContainsFunc(d, func(f *File) bool { return f.found > f.synced })
}

// A File is a list of records.
type File struct {
	Name    string
	records []any
	synced  int // how many of the records survive a power cut
	found   int // how many the latest crash has left, until the next sync
}

// Len returns the number of records.
func (f *File) Len() int { return len(f.records) }

// Record returns record i.
func (f *File) Record(i int) any { return f.records[i] }

// Append adds a record.
func (f *File) Append(record any) { f.records = append(f.records, record) }

// Sync makes the first n records survive a power cut. Later ones may have been appended while the sync took its time.
func (f *File) Sync(n int) { f.synced, f.found = max(f.synced, n), 0 }

// drawKept returns how many records of the file survive: the synced ones, all, or any number in between.
func (f *File) drawKept(seed uint64) int {
	n := hashing.Text(seed, f.Name)
	unsynced := uint64(len(f.records) - f.synced)
	choices := [...]uint64{0, unsynced, n / 3 % (unsynced + 1)}
	return f.synced + int(choices[n%3])
}

func (f *File) truncate(n int) {
	f.records = slices.Delete(f.records, n, len(f.records))
	f.synced, f.found = n, n
}
