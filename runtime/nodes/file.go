//go:build go1.27

package nodes

import (
	"reflect"

	"github.com/ijongo/ijongo/runtime/internal/nodes/disk"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// A File is a list of records on a node's disk, like a write-ahead log. A record is written whole or not at all.
// A power cut may lose records that are not synced, from the end. That includes those of a process that was killed
// before, so sync what a start finds before acting on it. To store one value, append each version of it.
type File[T any] struct {
	process *environment.Process
	file    *disk.File
}

// Open returns the node's file of the given name, which is empty at the node's first start:
//
//	wal := nodes.Open[record](env, "wal")
//	wal.Sync()
//	for _, r := range wal.Records() {
//		n.replay(r)
//	}
func Open[T, M any](env *Env[M], name string) *File[T] {
	return &File[T]{process: env.process, file: env.process.Storage.Open(name)}
}

// Append adds a deep copy of a record.
func (f *File[T]) Append(record T) { f.process.Storage.Append(f.file, record) }

// Sync makes all records of the file survive a power cut. It takes time, during which the node's other goroutines run.
func (f *File[T]) Sync() { f.process.Storage.Sync(f.file) }

// Records returns deep copies of the records, oldest first.
func (f *File[T]) Records() []T {
	records := make([]T, f.file.Len())
	for i := range records {
		switch r := f.process.Storage.Record(f.file, i).(type) {
		case T:
			records[i] = r
		case nil: // T is an interface
		default:
			f.process.Refuse("a file of %v has a record of type %T (give each type a file of its own)", reflect.TypeFor[T](), r)
		}
	}
	return records
}

// Dir returns a directory for a library that opens its own files. It is empty at the node's first start. From this
// call until the crash, all files that the node opens are on a simulated disk, which is slow and can lose what is not
// synced. So call it at the beginning of each start. It needs Cluster.Goroutines.
func (e *Env[M]) Dir() string { return e.process.Storage.Dir() }
