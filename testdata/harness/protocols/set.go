package protocols

import "time"

// A Set is a gossiped set. A removal leaves a tombstone, which is dropped after five minutes.
type Set struct {
	Live map[uint64]bool
	Dead map[uint64]time.Time
}

func (s *Set) Remove(id uint64) {
	delete(s.Live, id)
	if _, ok := s.Dead[id]; !ok {
		s.Dead[id] = time.Now()
	}
}

func (s *Set) Add(id uint64) {
	if _, dead := s.Dead[id]; !dead {
		s.Live[id] = true
	}
}

// Collect drops old tombstones. BUG: a peer that was away for longer brings the element back.
func (s *Set) Collect() {
	for id, at := range s.Dead {
		if time.Since(at) > 5*time.Minute {
			delete(s.Dead, id)
		}
	}
}
