package shard

import (
	"context"
	"errors"
	"fmt"
	"slices"
)

// join reads what the shard has stored before, unless that is done. It changes the
// shard only when nothing can fail any more.
func (s *Shard) join(ctx context.Context) error {
	if s.joined {
		return nil
	}
	old, key, err := readState(ctx, s.Bucket, s.Index, "")
	if isBad(err) && !errors.Is(err, errFormat) {
		return fmt.Errorf("%w (restore it, or delete it: the shard then keeps only its corpus)", err)
	}
	if err == nil {
		err = s.checkTarget(ctx, old)
	}
	if err != nil {
		return err
	}
	keys := make(map[kind][]string)
	for _, k := range []kind{stateKind, packKind, filesKind} {
		if keys[k], err = list(ctx, s.Bucket, s.Index, k); err != nil {
			return err
		}
	}
	s.state = State{
		header: header{Format, s.Target}, ID: s.ID, Job: s.Job, Build: s.Build, Phase: Running, Limited: s.Limited,
		Started: s.Now().UTC(), Heartbeat: max(heartbeat, s.Period), Starts: 1, Lives: 1,
	}
	if old != nil {
		if err := s.restoreReport(ctx, old); err != nil {
			return err
		}
		s.order = orderOf(key)
		s.inherit(old)
	}
	s.unrestored = keys[packKind]
	for _, key := range slices.Concat(keys[stateKind], keys[filesKind]) {
		if key != s.state.Report.Key && !slices.ContainsFunc(s.state.Findings, func(f Finding) bool { return f.Files.Key == key }) {
			s.discard(key)
		}
	}
	s.joined, s.changed = true, true
	return nil
}

// checkTarget returns an error if the store belongs to another target or format. A new
// shard has no state of its own to tell by, and takes that of the first other shard.
func (s *Shard) checkTarget(ctx context.Context, state *State) error {
	if state == nil {
		all, err := members(ctx, s.Bucket)
		if err != nil || len(all) == 0 {
			return err
		}
		state, _, err = readState(ctx, s.Bucket, all[0], "")
		if isBad(err) && !errors.Is(err, errFormat) {
			return nil // a later round reports it
		}
		if state == nil {
			return err
		}
	}
	if state.Target != s.Target {
		return &BadObject{prefix(state.Index), fmt.Errorf("belongs to %v (use another URL for %v)", state.Target, s.Target)}
	}
	return nil
}

func (s *Shard) sameJob(old *State) bool {
	return old.Job == s.Job && old.Count == s.Count && old.Build == s.Build
}

func (s *Shard) continues(old *State) bool { return s.sameJob(old) && old.Phase != Ended }

func (s *Shard) restoreReport(ctx context.Context, old *State) error {
	if s.began || s.Restore == nil || !s.continues(old) || old.Report.Key == "" {
		return nil
	}
	files, err := readFiles(ctx, s.Bucket, old.Report.Key, s.Target)
	if err != nil {
		return s.skip(err)
	}
	return s.Restore(files)
}

// inherit takes over from the state of the shard's last start.
func (s *Shard) inherit(old *State) {
	n := &s.state
	n.Lives, n.News = max(old.Lives, 0)+1, old.News
	if s.continues(old) {
		n.Started, n.Starts, n.Report = old.Started, old.Starts+1, old.Report
		n.Stored, n.Imported, n.Dropped = old.Stored, old.Imported, old.Dropped
		s.before = old.Counts
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range old.Findings {
		if !s.sameJob(old) {
			s.discard(f.Claim)
			f.Earlier, f.Claim = true, ""
		}
		if f.counts() {
			s.failures[f.Name] = true
		}
		n.Findings = append(n.Findings, f)
		s.untried = append(s.untried, f.Files.Key)
	}
}
