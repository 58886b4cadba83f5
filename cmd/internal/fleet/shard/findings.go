package shard

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
)

// This file puts the failures of a shard into the store. Found adds a failure to a queue. The next round writes its
// files as an object, and then a state that names that object.

// A Finding is the record of a failure in the store. One failure may have several: each shard that finds it has its
// own, and a shard replaces its record when it has shrunk the failure.
type Finding struct {
	Name    string // the same on every shard; usable as a file name
	Key     string // what fails, for people
	Size    int    // smaller is better
	Shrunk  bool
	Suspect bool   `json:",omitempty"` // the failure is not confirmed
	Note    string `json:",omitempty"` // why it does not fail the job, such as "no verdict"
	Earlier bool   `json:",omitempty"` // it is of an earlier job, or a suspect of an earlier start
	Claim   string `json:",omitempty"` // the key of the shard's claim to shrink it
	Files   Ref
}

// A standing is what a finding means for the current job. Of two records of one failure, the higher standing wins.
type standing int

const (
	earlierNote standing = iota // it did not fail its own job, and need not run again
	currentNote                 // this job has found it, and its Note says why the job still passes
	needsRerun                  // it failed an earlier job, or was never confirmed; this job has to run it again
	failsJob                    // this job has found it, and fails
)

// standing is the only place that combines the stored fields Earlier, Note and Suspect.
func (f *Finding) standing() standing {
	switch {
	case !f.Earlier && f.Note == "":
		return failsJob
	case !f.Earlier:
		return currentNote
	case f.Note == "" || f.Suspect:
		return needsRerun
	}
	return earlierNote
}

// id identifies the files of a finding among those of all shards.
func (f *Finding) id() string { return sumOf(f.Files.Key) }

// replaces reports whether f is at least as good a record of its failure as old. The standing decides first, then
// whether they are shrunk, and last their size.
func (f *Finding) replaces(old *Finding) bool {
	switch {
	case f.standing() != old.standing():
		return f.standing() > old.standing()
	case f.Shrunk != old.Shrunk:
		return f.Shrunk
	}
	return f.Size <= old.Size
}

// confirms reports whether f is the confirmed failure that a suspect stood for, so that the suspect can go. They are
// matched by key, because a failure gets its final name only when it is confirmed.
func (f *Finding) confirms(suspect *Finding) bool {
	isOlder := f.Earlier && !suspect.Earlier // it says nothing about the code of this job
	return suspect.Suspect && !f.Suspect && f.Key == suspect.Key && !isOlder
}

// isConfirmedIn reports whether f is a suspect that one of some findings confirms.
func (f *Finding) isConfirmedIn(findings []Finding) bool {
	return slices.ContainsFunc(findings, func(other Finding) bool { return other.confirms(f) })
}

// A queuedFinding waits for the next round.
type queuedFinding struct {
	Finding
	files Files
}

// Found hands a failure to the next round. A better record of it may follow.
func (s *Shard) Found(f Finding, files Files) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f.Key, f.Note = cut(f.Key), cut(f.Note)
	s.unsent = append(s.unsent, queuedFinding{f, files})
	if f.standing() == failsJob {
		s.failures[f.Name] = true
	}
}

// Failures returns the names of the shard's failures in this job, also those of earlier starts.
func (s *Shard) Failures() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Sorted(maps.Keys(s.failures))
}

// Unstored returns those of Failures that are not in the store. Call it after Close.
func (s *Shard) Unstored() []string {
	return slices.DeleteFunc(s.Failures(), func(name string) bool {
		return slices.ContainsFunc(s.published, func(f Finding) bool { return f.Name == name && f.standing() == failsJob })
	})
}

// publishFindings stores the queued findings, and then at once the state that names them. If the corpus came between
// the two, it could take the last space in the store, and no reader would see the findings.
func (s *Shard) publishFindings(ctx context.Context) error {
	err := s.storeFindings(ctx)
	if len(s.announce) == 0 {
		return err
	}
	return cmp.Or(err, s.publish(ctx))
}

// storeFindings adds what the search has reported since the last round to the state.
func (s *Shard) storeFindings(ctx context.Context) error {
	s.copyReruns()
	if err := s.storeQueued(ctx); err != nil {
		return err
	}
	s.copyClaims()
	return nil
}

// copyReruns adds the outcomes that [Shard.Settle] has recorded to the state.
func (s *Shard) copyReruns() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !maps.Equal(s.state.Reruns, s.reruns) {
		s.state.Reruns = maps.Clone(s.reruns)
		s.changed = true
	}
}

// copyClaims adds the claims that [Shard.Claim] has made to the findings of the state.
func (s *Shard) copyClaims() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := range s.state.Findings {
		if f := &s.state.Findings[i]; f.Claim == "" && s.claims[f.Name] != "" {
			f.Claim = s.claims[f.Name]
			s.changed = true
		}
	}
}

// storeQueued stores the findings in their order. Each leaves the queue only when it is stored, so after an error the
// next round goes on with it. The lock is not held during a request, because the search must not wait for the store.
func (s *Shard) storeQueued(ctx context.Context) error {
	s.mu.Lock()
	queued := slices.Clone(s.unsent)
	s.mu.Unlock()
	for _, q := range queued {
		if err := s.storeFinding(ctx, q.Finding, q.files); err != nil {
			return err
		}
		s.mu.Lock()
		s.unsent = slices.Delete(s.unsent, 0, 1)
		s.mu.Unlock()
	}
	return nil
}

// storeFinding writes the files of a finding and adds it to the state, unless the state has a better record of the
// failure. It returns only errors of the store, which are worth another attempt.
func (s *Shard) storeFinding(ctx context.Context, f Finding, files Files) error {
	if f.isConfirmedIn(s.state.Findings) {
		return nil
	}
	// The state itself changes only after the write has succeeded.
	others := slices.DeleteFunc(slices.Clone(s.state.Findings), func(old Finding) bool { return f.confirms(&old) })
	if i := slices.IndexFunc(others, func(old Finding) bool { return old.Name == f.Name }); i >= 0 {
		if !f.replaces(&others[i]) {
			return nil
		}
		f.Claim = others[i].Claim
		others = slices.Delete(others, i, i+1)
	}
	data, err := encode(filesKind, filesObject{s.state.header, files})
	if err == nil {
		others, err = s.makeRoom(others, int64(len(data)))
	}
	if err != nil {
		s.drop(f, err)
		return nil
	}
	if f.Files, err = s.putEncoded(ctx, filesKind, s.Now().UnixMilli(), data); err != nil {
		return err
	}
	for _, old := range s.state.Findings {
		if old.Files.Key != f.Files.Key && !slices.Contains(others, old) {
			s.discard(old.Files.Key)
		}
	}
	s.state.Findings = append(others, f)
	s.changed = true
	s.announce = append(s.announce, Event{Type: Stored, Shard: s.Index, Object: f.Files.Key, Failure: f.Name})
	return nil
}

// drop gives up on a finding that does not fit into the store. The state counts it, so that it still fails the job.
func (s *Shard) drop(f Finding, why error) {
	if f.standing() == failsJob {
		s.state.Dropped++
		s.changed = true
	}
	s.Notify(Event{Type: Skipped, Failure: f.Name, Error: fmt.Sprintf("failure %s is not stored: %v", f.Name, why)})
}

// maxFindings is the most findings that a shard keeps in the store.
const maxFindings = 256

// makeRoom removes the oldest findings that the verdict does not need, until another one of that size fits.
func (s *Shard) makeRoom(findings []Finding, size int64) ([]Finding, error) {
	for len(findings) >= maxFindings || findingBytes(findings)+size > s.Limit/2 {
		i := slices.IndexFunc(findings, s.isDispensable)
		if i < 0 {
			return nil, fmt.Errorf("a shard keeps %d failures in %d bytes", maxFindings, s.Limit/2)
		}
		findings = slices.Delete(findings, i, i+1)
	}
	return findings, nil
}

// isDispensable reports whether the job has the same verdict without a finding.
func (s *Shard) isDispensable(f Finding) bool {
	if f.standing() == needsRerun {
		return s.state.Reruns[f.id()].settles()
	}
	return f.standing() != failsJob
}

func findingBytes(findings []Finding) (n int64) {
	for _, f := range findings {
		n += f.Files.Size
	}
	return n
}
