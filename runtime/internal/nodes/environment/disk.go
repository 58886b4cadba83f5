//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A File is a list of records on the disk of a machine.
type File struct {
	name    string
	records []any
	synced  int // how many of the records survive a power cut
	found   int // how many the latest crash has left, until the next sync
}

// A disk has the files of a machine. The spare capacity of the slice keeps the emptied files of earlier runs, which
// Open reuses to avoid allocations.
type disk []*File

func (d *disk) erase() {
	for _, f := range *d {
		f.truncate(0)
	}
	*d = (*d)[:0]
}

// crash drops the unsynced records that a crash loses, and returns their number. What survives a power cut is on the
// disk. After a kill it is still only in the page cache.
func (d *disk) crash(c course.Crash, seed uint64) (lost int) {
	for _, f := range *d {
		kept := len(f.records)
		switch {
		case c.Loses == course.LosesNothing:
			f.found = kept
			continue
		case c.File != "" && c.File != f.name:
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

// drawKept returns how many records of the file survive: the synced ones, all, or any number in between.
func (f *File) drawKept(seed uint64) int {
	n := hashing.Text(seed, f.name)
	unsynced := uint64(len(f.records) - f.synced)
	choices := [...]uint64{0, unsynced, n / 3 % (unsynced + 1)}
	return f.synced + int(choices[n%3])
}

func (f *File) truncate(n int) {
	f.records = slices.Delete(f.records, n, len(f.records))
	f.synced, f.found = n, n
}

// noteTrust is called when c.Start has returned.
func (m *machine) noteTrust() {
	m.w.TrustsRecords = m.w.TrustsRecords || slices.ContainsFunc(m.disk, func(f *File) bool { return f.found > 0 })
}

// Exposed returns the nodes that serve with records which a killed process has left unsynced.
func (w *World) Exposed() (nodes course.Set) {
	for id := range w.machines {
		if m := &w.machines[id]; m.serves() && slices.ContainsFunc(m.disk, func(f *File) bool { return f.found > f.synced }) {
			nodes |= course.Only(id)
		}
	}
	return nodes
}

// Open returns a file of the node, which is empty if it is new.
func (p *Process) Open(name string) *File {
	if !p.mayAct() {
		return new(File)
	}
	w := p.machine.w
	w.hasFiles = true
	if len(w.Files) < maxKinds {
		w.Files = ordered.Add(w.Files, name)
	}
	d := &p.machine.disk
	for _, f := range *d {
		if f.name == name {
			return f
		}
	}
	last := len(*d)
	*d = slices.Grow(*d, 1)[:last+1] // unlike append, this keeps a file of an earlier run
	if (*d)[last] == nil {
		(*d)[last] = new(File)
	}
	(*d)[last].name = name
	return (*d)[last]
}

// Append adds a copy of a record to a file.
func (p *Process) Append(f *File, record any) {
	if p.survives(course.Write, f) {
		f.records = append(f.records, p.copyRecord(record))
	}
}

// Sync makes the records that a file has now survive a power cut.
func (p *Process) Sync(f *File) {
	if p.survives(course.Sync, f) {
		written := len(f.records)
		p.awaitSync(f.name)
		f.synced, f.found = max(f.synced, written), 0
	}
}

// Len returns the number of records.
func (f *File) Len() int { return len(f.records) }

// Record returns a copy of record i of a file.
func (p *Process) Record(f *File, i int) any { return p.copyRecord(f.records[i]) }

func (p *Process) copyRecord(record any) any {
	copied, err := p.machine.w.copier.Copy(record)
	if err != nil {
		p.Refuse("in a record, %v (write only data)", err)
	}
	return copied
}
