//go:build go1.26

package wire

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"sync/atomic"
	"unsafe"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
)

// MaxInput is the longest input, in bytes.
const MaxInput = 1 << 20

// MaxCauses is how many causes of a run there is room for.
const MaxCauses = 1 << 12

const (
	offExecs   = 0  // runs begun in this process, atomic
	offRunning = 8  // 1 while a run is in progress, atomic
	offLen     = 16 // length of the input
	offCount   = 24 // of the causes
	offBeats   = 32 // signs of progress within runs, atomic
	offHeld    = 40 // 1 while the campaign wants no further run to begin, atomic
	offInput   = 64
	offCauses  = offInput + MaxInput
	sharedSize = offCauses + 4*MaxCauses
)

// Shared is the run in progress, mapped by a target and its campaign.
type Shared struct{ mem []byte }

// CreateShared makes the file at path and maps it.
func CreateShared(path string) (*Shared, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	// Written, not truncated to its size: on a full disk a hole would kill the
	// target with SIGBUS at its first run.
	if _, err := f.Write(make([]byte, sharedSize)); err != nil {
		return nil, err
	}
	return mapShared(f)
}

// OpenShared maps the file that the campaign made.
func OpenShared(path string) (*Shared, error) {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if info.Size() != sharedSize {
		return nil, fmt.Errorf("%s: %d bytes, want %d (is the test binary older than this ijongo?)", path, info.Size(), sharedSize)
	}
	return mapShared(f)
}

func mapShared(f *os.File) (*Shared, error) {
	mem, err := posix.Map(f, sharedSize)
	if err != nil {
		return nil, fmt.Errorf("mmap %s: %w", f.Name(), err)
	}
	return &Shared{mem}, nil
}

// Close unmaps the file.
func (s *Shared) Close() error { return posix.Unmap(s.mem) }

func (s *Shared) causes() *[MaxCauses]ijon.ID {
	return (*[MaxCauses]ijon.ID)(unsafe.Pointer(&s.mem[offCauses]))
}

func (s *Shared) word(off int) *uint64 { return (*uint64)(unsafe.Pointer(&s.mem[off])) }

// Start records the start of a run of input, and why its ancestors were kept. An input
// longer than MaxInput is the caller's error and is truncated. A nil Shared records
// nothing.
func (s *Shared) Start(input []byte, causes []ijon.ID) {
	if s == nil {
		return
	}
	n := copy(s.mem[offInput:offCauses], input)
	binary.LittleEndian.PutUint64(s.mem[offLen:], uint64(n))
	n = copy(s.causes()[:], causes)
	binary.LittleEndian.PutUint64(s.mem[offCount:], uint64(n))
	atomic.AddUint64(s.word(offExecs), 1)
	atomic.StoreUint64(s.word(offRunning), 1)
}

// Beat records that the run in progress has got further, and its input if that is not nil.
func (s *Shared) Beat(input []byte) {
	if s != nil {
		s.Update(input)
		atomic.AddUint64(s.word(offBeats), 1)
	}
}

// Update records the input of the run in progress, unless that is nil.
func (s *Shared) Update(input []byte) {
	if input != nil {
		s.UpdateFrom(0, input)
	}
}

// UpdateFrom replaces the input of the run in progress from an offset on.
func (s *Shared) UpdateFrom(offset int, tail []byte) {
	if s != nil && offset <= MaxInput {
		binary.LittleEndian.PutUint64(s.mem[offLen:], uint64(offset+copy(s.mem[offInput+offset:offCauses], tail)))
	}
}

// Beats returns the number of calls of Beat.
func (s *Shared) Beats() uint64 { return atomic.LoadUint64(s.word(offBeats)) }

// Finish records that the run is over.
func (s *Shared) Finish() {
	if s != nil {
		atomic.StoreUint64(s.word(offRunning), 0)
	}
}

// Hold asks the target to begin no further run of its search, or lets it go on.
func (s *Shared) Hold(held bool) {
	var word uint64
	if held {
		word = 1
	}
	atomic.StoreUint64(s.word(offHeld), word)
}

// Held reports whether the target is to wait.
func (s *Shared) Held() bool { return s != nil && atomic.LoadUint64(s.word(offHeld)) == 1 }

// Execs returns the number of runs started. If it and Beats stop increasing while
// Running reports true, the target hangs.
func (s *Shared) Execs() uint64 { return atomic.LoadUint64(s.word(offExecs)) }

// Running reports whether a run is in progress.
func (s *Shared) Running() bool { return atomic.LoadUint64(s.word(offRunning)) == 1 }

// Input copies the input of the run in progress, or of the last one. It is
// meant for a process that has died or been stopped.
func (s *Shared) Input() ([]byte, error) {
	n := binary.LittleEndian.Uint64(s.mem[offLen:])
	if n > MaxInput {
		return nil, errors.New("shared file: impossible length of the input")
	}
	return append([]byte(nil), s.mem[offInput:offInput+n]...), nil
}

// Causes returns the IDs for which that input's ancestors were kept, possibly with
// duplicates: annotations, ijon.EdgesID, or items from ijon.FirstItem on.
func (s *Shared) Causes() ([]ijon.ID, error) {
	n := binary.LittleEndian.Uint64(s.mem[offCount:])
	if n > MaxCauses {
		return nil, errors.New("shared file: impossible number of causes")
	}
	return append([]ijon.ID(nil), s.causes()[:n]...), nil
}
