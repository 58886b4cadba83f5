//go:build go1.27

package wire

import (
	"errors"
	"fmt"
	"os"
	"sync/atomic"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// MaxInput is the longest input, in bytes.
const MaxInput = 1 << 20

// MaxCauses is how many causes of a run there is room for.
const MaxCauses = 1 << 12

// maxLastBins is how many bins of a run there is room for.
const maxLastBins = 1 << 14

// sharedMemory is the layout of the file.
type sharedMemory struct {
	execs, beats   atomic.Uint64 // runs begun in this process, and signs of progress within runs
	running        atomic.Bool   // a run is in progress
	paused         atomic.Bool   // the campaign wants no further run to begin
	length, causes int64         // of input and ids
	input          [MaxInput]byte
	ids            [MaxCauses]probe.ID
	hits           atomic.Uint32 // of bins
	bins           [maxLastBins]atomic.Uint32
}

const sharedSize = int64(unsafe.Sizeof(sharedMemory{}))

// Shared is the run in progress, mapped by a target and its campaign.
type Shared struct {
	*sharedMemory
	mem []byte
}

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
	mem, err := posix.Map(f, int(sharedSize))
	if err != nil {
		return nil, fmt.Errorf("mmap %s: %w", f.Name(), err)
	}
	return &Shared{(*sharedMemory)(unsafe.Pointer(&mem[0])), mem}, nil
}

// Close unmaps the file.
func (s *Shared) Close() error { return posix.Unmap(s.mem) }

// Start records the start of a run of input, and why its ancestors were kept. An input
// longer than MaxInput is the caller's error and is truncated. A nil Shared records
// nothing.
func (s *Shared) Start(input []byte, causes []probe.ID) {
	if s == nil {
		return
	}
	s.length = int64(copy(s.input[:], input))
	s.causes = int64(copy(s.ids[:], causes))
	s.hits.Store(0)
	s.execs.Add(1)
	s.running.Store(true)
}

// Beat records that the run in progress has got further, and its input if that is not nil.
func (s *Shared) Beat(input []byte) {
	if s != nil {
		s.Update(input)
		s.beats.Add(1)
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
		s.length = int64(offset + copy(s.input[offset:], tail))
	}
}

// NoteBin records that the run in progress has hit a bin. Any goroutine may call it.
func (s *Shared) NoteBin(bin uint32) {
	if n := s.hits.Add(1); n <= maxLastBins {
		s.bins[n-1].Store(bin)
	}
}

// Bins returns the bins that the last run of a process has noted.
func (s *Shared) Bins() (bins []uint32) {
	for i := range min(s.hits.Load(), maxLastBins) {
		bins = append(bins, s.bins[i].Load())
	}
	return bins
}

// Beats returns the number of calls of Beat.
func (s *Shared) Beats() uint64 { return s.beats.Load() }

// Finish records that the run is over.
func (s *Shared) Finish() {
	if s != nil {
		s.running.Store(false)
	}
}

// Pause asks the target to begin no further run of its search, or lets it go on.
func (s *Shared) Pause(paused bool) { s.paused.Store(paused) }

// Paused reports whether the target is to wait.
func (s *Shared) Paused() bool { return s != nil && s.paused.Load() }

// Execs returns the number of runs started. If it and Beats stop increasing while
// Running reports true, the target hangs.
func (s *Shared) Execs() uint64 { return s.execs.Load() }

// Running reports whether a run is in progress.
func (s *Shared) Running() bool { return s.running.Load() }

// Input copies the input of the run in progress, or of the last one. It is
// meant for a process that has died or been stopped.
func (s *Shared) Input() ([]byte, error) {
	n := uint64(s.length)
	if n > MaxInput {
		return nil, errors.New("shared file: impossible length of the input")
	}
	return append([]byte(nil), s.input[:n]...), nil
}

// Causes returns the IDs for which that input's ancestors were kept, possibly with
// duplicates: annotations, probe.EdgesID, or items from probe.FirstItem on.
func (s *Shared) Causes() ([]probe.ID, error) {
	n := uint64(s.causes)
	if n > MaxCauses {
		return nil, errors.New("shared file: impossible number of causes")
	}
	return append([]probe.ID(nil), s.ids[:n]...), nil
}
