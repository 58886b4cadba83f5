//go:build go1.27

package draw

import (
	"time"
	"unsafe"
)

// A Snapshot is the state of a run between two events. Saving to it again reuses its memory.
type Snapshot struct {
	seed     uint64
	node     uint32
	streams  []savedStream
	elapsed  time.Duration
	pointers []unsafe.Pointer
}

type savedStream struct {
	stream *Stream
	drawn  [Nodes]uint32
}

// Save records the state of the run.
func (s *Snapshot) Save() {
	s.seed = current.seed.Load()
	s.node = current.node.Load()

	current.mu.Lock()
	s.streams = s.streams[:0]
	for i, stream := range current.streams {
		s.streams = append(s.streams, savedStream{stream: stream})
		copyCounts(&s.streams[i].drawn, &stream.drawn)
	}
	current.mu.Unlock()

	clock.mu.Lock()
	s.elapsed = clock.elapsed
	clock.mu.Unlock()

	pointers.mu.Lock()
	s.pointers = append(s.pointers[:0], pointers.list...)
	pointers.mu.Unlock()
}

// Restore lets the run continue from the snapshot. Moved returns where an object of the snapshot is now.
func (s *Snapshot) Restore(moved func(unsafe.Pointer) unsafe.Pointer) {
	if !On() {
		return
	}
	Seed(s.seed)
	SetNode(s.node)
	current.resumed.Store(true)
	for i := range s.streams {
		saved := &s.streams[i]
		saved.stream.list()
		copyCounts(&saved.stream.drawn, &saved.drawn)
	}
	for _, p := range s.pointers {
		AddPointer(moved(p))
	}
	clock.mu.Lock()
	defer clock.mu.Unlock()
	clock.elapsed = s.elapsed
}
