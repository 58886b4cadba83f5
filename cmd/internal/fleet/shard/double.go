package shard

import (
	"context"
	"fmt"
	"time"
)

// doubles is what a shard knows of other processes with its index.
type doubles struct {
	watchDue time.Time
	noticed  map[string]bool // their writers
	doubled  error           // if one is of the same job
}

// watch looks for states of other processes that are this shard, once in a heartbeat. It only
// reports them: each process keeps its own objects, and the next start takes over from all.
func (s *Shard) watch(ctx context.Context) error {
	now := s.Now()
	if now.Before(s.watchDue) {
		return nil
	}
	states, _, err := readStates(ctx, s.Bucket, s.Index, s.state.key)
	if err := s.skip(err); err != nil {
		return err
	}
	s.watchDue = now.Add(s.state.Heartbeat)
	for _, other := range heads(append(states, &s.state)) {
		if other.Writer == s.Writer || s.noticed[other.Writer] {
			continue
		}
		err := fmt.Errorf("a process of job %q is shard %d too (give jobs that overlap a URL each)", other.Job, s.Index)
		if other.Job == s.Job {
			err = fmt.Errorf("another process is shard %v of this job too (give each its own -shard I/N)", s.ID)
			s.doubled = err
		}
		s.noticed[other.Writer] = true
		s.Notify(Event{Type: Double, Shard: s.Index, Object: other.key, Error: err.Error()})
	}
	return nil
}
