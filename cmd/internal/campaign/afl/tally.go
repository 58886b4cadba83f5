package afl

import (
	"errors"
	"os"
	"sync/atomic"
	"unsafe"

	"github.com/ijongo/ijongo/internal/base/posix"
	ijonafl "github.com/ijongo/ijongo/runtime/tool/afl"
)

// A Tally is a file in which the processes of a target count their runs. afl-fuzz itself
// writes its counts only once a minute.
type Tally struct {
	mem   []byte
	count *ijonafl.Tally // in mem
}

// CreateTally makes the file at path. All counts are 0.
func CreateTally(path string) (*Tally, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	// Written, not truncated to its size: on a full disk a hole would kill the
	// target with SIGBUS at its first run.
	if _, err := f.Write(make([]byte, ijonafl.TallySize)); err != nil {
		return nil, err
	}
	mem, err := posix.View(f, ijonafl.TallySize)
	if err != nil {
		return nil, errors.Join(&os.PathError{Op: "mmap", Path: path, Err: err}, os.Remove(path))
	}
	return &Tally{mem, (*ijonafl.Tally)(unsafe.Pointer(&mem[0]))}, nil
}

// Runs returns how many runs have started, Events how many events they have played, and
// Starts how many processes there were.
func (t *Tally) Runs() uint64   { return atomic.LoadUint64(&t.count.Runs) }
func (t *Tally) Events() uint64 { return atomic.LoadUint64(&t.count.Events) }

// Close unmaps the file.
func (t *Tally) Close() error { return posix.Unmap(t.mem) }
