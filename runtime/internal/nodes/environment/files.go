//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/disk"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Storage is a process's way to the disks of its machine: the files of records, and its directory (directory.go).
type Storage struct {
	p   *Process
	dir string // "" until it has asked for its directory
}

// noteTrust is called when c.Start has returned.
func (m *machine) noteTrust() {
	m.w.Learned.TrustsRecords = m.w.Learned.TrustsRecords || m.disk.IsTrusted()
}

// Open returns a file of the node, which is empty if it is new.
func (s *Storage) Open(name string) *disk.File {
	if !s.p.mayAct() {
		return new(disk.File)
	}
	w := s.p.machine.w
	w.current.hasFiles = true
	if len(w.Learned.Files) < maxKinds {
		w.Learned.Files = ordered.Add(w.Learned.Files, name)
	}
	return s.p.machine.disk.Open(name)
}

// Append adds a copy of a record to a file.
func (s *Storage) Append(f *disk.File, record any) {
	if s.p.survives(course.Write, f) {
		f.Append(s.copyRecord(record))
	}
}

// Sync makes the records that a file has now survive a power cut.
func (s *Storage) Sync(f *disk.File) {
	if s.p.survives(course.Sync, f) {
		written := f.Len()
		s.p.awaitSync(f.Name)
		f.Sync(written)
	}
}

// Record returns a copy of record i of a file.
func (s *Storage) Record(f *disk.File, i int) any { return s.copyRecord(f.Record(i)) }

func (s *Storage) copyRecord(record any) any {
	copied, err := s.p.machine.w.messages.copier.Copy(record)
	if err != nil {
		s.p.Refuse("in a record, %v (write only data)", err)
	}
	return copied
}
