package shard

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
)

// strayAge is the age at which a file that no state names is deleted. A younger one may
// belong to another process that is the same shard, and is about to name it.
const strayAge = 24 * time.Hour

// A past is what the store holds for a shard that starts.
type past struct {
	states  []*State // of the shard, newest first
	keys    map[kind][]string
	orphans []Finding // of shards beyond the job's count, for which this one answers
}

// join reads what the shard has stored before, unless that is done. It changes the
// shard only when nothing can fail any more.
func (s *Shard) join(ctx context.Context) error {
	if s.joined {
		return nil
	}
	p, err := s.readPast(ctx)
	if err != nil {
		return err
	}
	if !s.began { // later, a refusal would only keep out what could be stored
		if err := bucket.Check(ctx, s.Bucket, "probes/"+s.Writer); err != nil && !errors.Is(err, bucket.ErrFull) {
			return err
		}
	}
	last := heads(p.states)
	var resumed *State
	if i := slices.IndexFunc(last, s.continues); i >= 0 {
		resumed = last[i]
	}
	reporter := resumed
	if i := slices.IndexFunc(last, s.sameBuild); i >= 0 && resumed == nil { // its coverage says how far the sweep is
		reporter = last[i]
	}
	if reporter == nil && len(last) > 0 && !s.Restart { // most of a sweep outlasts an edit
		reporter = last[0]
	}
	if err := s.restoreReport(ctx, reporter); err != nil {
		return err
	}
	s.state = State{
		header: header{Format, s.Target, s.Writer}, ID: s.ID, Job: s.Job, Build: s.Build, Phase: Running, Limited: s.Limited,
		Started: s.Now().UTC(), Heartbeat: max(heartbeat, s.Period), Starts: 1, Lives: 1, Replaces: make(map[string]int64),
	}
	s.state.Unnamed, s.state.Past = s.Unnamed, s.pastJobs(last)
	if resumed != nil {
		s.resume(resumed)
	}
	s.inherit(p)
	s.discardPast(p)
	s.joined, s.changed = true, true
	return nil
}

func (s *Shard) readPast(ctx context.Context) (*past, error) {
	states, keys, err := readStates(ctx, s.Bucket, s.Index, "")
	if isBad(err) && !errors.Is(err, errFormat) {
		return nil, fmt.Errorf("%w (restore it, or delete it: the shard then keeps only its corpus)", err)
	}
	if err != nil {
		return nil, err
	}
	all, err := members(ctx, s.Bucket)
	if err != nil {
		return nil, err
	}
	if err := s.checkTarget(ctx, states, all); err != nil {
		return nil, err
	}
	p := &past{states: states, keys: map[kind][]string{stateKind: keys}}
	for _, k := range []kind{packKind, filesKind} {
		if p.keys[k], err = list(ctx, s.Bucket, s.Index, k); err != nil {
			return nil, err
		}
	}
	p.orphans, err = s.readOrphans(ctx, all)
	return p, err
}

// checkTarget returns an error if the store belongs to another target or format. A new
// shard has no state of its own to tell by, and takes that of the first other shard.
func (s *Shard) checkTarget(ctx context.Context, states []*State, members []int) error {
	if len(states) == 0 && len(members) > 0 {
		state, _, err := readState(ctx, s.Bucket, members[0], "")
		if isBad(err) && !errors.Is(err, errFormat) {
			return nil // a later round reports it
		}
		if state == nil {
			return err
		}
		states = []*State{state}
	}
	for _, state := range states {
		if state.Target != s.Target {
			return &BadObject{prefix(state.Index), fmt.Errorf("belongs to %v (use another URL for %v)", state.Target, s.Target)}
		}
	}
	return nil
}

func (s *Shard) sameJob(old *State) bool { return !s.Restart && old.of(s.Job, s.Count, s.Build) }

func (s *Shard) sameBuild(old *State) bool { return !s.Restart && old.Build == s.Build }

func (s *Shard) continues(old *State) bool { return s.sameJob(old) && old.Phase != Ended }

func (s *Shard) restoreReport(ctx context.Context, old *State) error {
	if s.began || s.Restore == nil || old == nil || old.Report.Key == "" {
		return nil
	}
	files, err := readFiles(ctx, s.Bucket, old.Report.Key, s.Target)
	if err != nil {
		return s.skip(err)
	}
	return s.Restore(files, s.sameBuild(old))
}

// resume continues the counts of an earlier start.
func (s *Shard) resume(old *State) {
	n := &s.state
	n.Started, n.Starts, n.Report = old.Started, old.Starts+1, old.Report
	n.Stored, n.Imported = old.Stored, old.Imported
	s.before = old.Counts
}

// inherit takes over what has to outlive a job, from every process that has been this shard.
func (s *Shard) inherit(p *past) {
	n := &s.state
	for _, old := range p.states {
		n.order, n.Replaces[old.Writer] = max(n.order, old.order), max(n.Replaces[old.Writer], old.order)
	}
	reruns := make(map[string]Outcome)
	for _, old := range heads(p.states) {
		n.Lives = max(n.Lives, old.Lives+1)
		s.hear(old.News...)
		maps.Copy(reruns, old.Reruns)
		if s.sameJob(old) {
			n.Dropped = max(n.Dropped, old.Dropped)
		}
		for _, f := range old.Findings {
			if !s.sameJob(old) {
				s.discard(f.Claim)
				f.Earlier, f.Claim = true, ""
			}
			f.Earlier = f.Earlier || f.Suspect && f.standing() == currentNote // its process has not confirmed it
			n.Findings = p.merge(n.Findings, f)
		}
	}
	s.published, s.unrestored = slices.Clone(n.Findings), p.keys[packKind]
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range n.Findings {
		if f.standing() == failsJob {
			s.failures[f.Name] = true
		}
		s.untried = append(s.untried, f.Files.Key)
	}
	s.answerFor(slices.Concat(n.Findings, p.orphans), reruns)
}

// merge adds a finding. Of two with one name it keeps the better, with the files of the other
// if a process has deleted its own.
func (p *past) merge(list []Finding, f Finding) []Finding {
	i := slices.IndexFunc(list, func(old Finding) bool { return old.Name == f.Name })
	if i < 0 {
		return append(list, f)
	}
	better, worse := list[i], f
	if f.replaces(&better) {
		better, worse = worse, better
	}
	if !slices.Contains(p.keys[filesKind], better.Files.Key) {
		better.Files, better.Size, better.Shrunk = worse.Files, worse.Size, worse.Shrunk
	}
	better.Claim = cmp.Or(better.Claim, worse.Claim)
	list[i] = better
	return list
}

// discardPast discards the earlier states, their reports, and old files that none of them names.
func (s *Shard) discardPast(p *past) {
	findings, reports := make(map[string]bool), make(map[string]bool)
	for _, old := range p.states {
		reports[old.Report.Key] = true
		for _, f := range old.Findings {
			findings[f.Files.Key] = true
		}
	}
	s.obsolete = append(s.obsolete, p.keys[stateKind]...)
	stale := s.Now().Add(-strayAge).UnixMilli()
	for _, key := range p.keys[filesKind] {
		if key != s.state.Report.Key && !findings[key] && (reports[key] || orderOf(key) < stale) {
			s.discard(key)
		}
	}
}
