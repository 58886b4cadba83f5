package shard

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
)

// maxFindings is the most failures that a shard keeps in the store.
const maxFindings = 256

// An unsent is a finding that waits for a round.
type unsent struct {
	Finding
	files Files
}

// counts reports whether the finding fails the current job.
func (f *Finding) counts() bool { return !f.Earlier && f.Note == "" }

// due reports whether every job has to run the finding again.
func (f *Finding) due() bool { return f.Earlier && (f.Note == "" || f.Suspect) }

// id identifies the files of a finding among those of all shards.
func (f *Finding) id() string { return sumOf(f.Files.Key) }

// rank orders the records of one failure by what they mean for the job.
func (f *Finding) rank() int {
	switch {
	case f.counts():
		return 3
	case f.due():
		return 2
	case !f.Earlier:
		return 1
	}
	return 0
}

// replaces reports whether f is at least as good a record of its failure as old.
func (f *Finding) replaces(old *Finding) bool {
	switch {
	case f.rank() != old.rank():
		return f.rank() > old.rank()
	case f.Shrunk != old.Shrunk:
		return f.Shrunk
	}
	return f.Size <= old.Size
}

// settles reports whether f makes a suspect redundant.
func (f *Finding) settles(suspect *Finding) bool {
	return suspect.Suspect && !f.Suspect && f.Key == suspect.Key && (!f.Earlier || suspect.Earlier)
}

// Found hands a failure to the next round. A better record of it may follow.
func (s *Shard) Found(f Finding, files Files) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f.Key, f.Note = cut(f.Key), cut(f.Note)
	s.unsent = append(s.unsent, unsent{f, files})
	if f.counts() {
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
		return slices.ContainsFunc(s.published, func(f Finding) bool { return f.Name == name && f.counts() })
	})
}

// publishFindings stores new findings and names them at once, before anything else can take
// the last space in the store.
func (s *Shard) publishFindings(ctx context.Context) error {
	err := s.storeFindings(ctx)
	if len(s.announce) == 0 {
		return err
	}
	return cmp.Or(err, s.publish(ctx))
}

func (s *Shard) storeFindings(ctx context.Context) error {
	s.mu.Lock()
	waiting := slices.Clone(s.unsent)
	if !maps.Equal(s.state.Reruns, s.reruns) {
		s.state.Reruns, s.changed = maps.Clone(s.reruns), true
	}
	s.mu.Unlock()
	for _, u := range waiting {
		if err := s.storeFinding(ctx, u); err != nil {
			return err
		}
		s.mu.Lock()
		s.unsent = slices.Delete(s.unsent, 0, 1)
		s.mu.Unlock()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := range s.state.Findings {
		if f := &s.state.Findings[i]; f.Claim == "" && s.claims[f.Name] != "" {
			f.Claim, s.changed = s.claims[f.Name], true
		}
	}
	return nil
}

func (s *Shard) storeFinding(ctx context.Context, u unsent) error {
	f, kept := u.Finding, slices.Clone(s.state.Findings)
	if slices.ContainsFunc(kept, func(old Finding) bool { return old.settles(&f) }) {
		return nil
	}
	kept = slices.DeleteFunc(kept, func(old Finding) bool { return f.settles(&old) })
	if i := slices.IndexFunc(kept, func(old Finding) bool { return old.Name == f.Name }); i >= 0 {
		if !f.replaces(&kept[i]) {
			return nil
		}
		f.Claim, kept = kept[i].Claim, slices.Delete(kept, i, i+1)
	}
	data, err := encode(filesKind, filesObject{s.state.header, u.files})
	if err == nil {
		kept, err = s.makeRoom(kept, int64(len(data)))
	}
	if err != nil {
		if f.counts() {
			s.state.Dropped, s.changed = s.state.Dropped+1, true
		}
		s.Notify(Event{Type: Skipped, Failure: f.Name, Error: fmt.Sprintf("failure %s is not stored: %v", f.Name, err)})
		return nil
	}
	if f.Files, err = s.putEncoded(ctx, filesKind, s.Now().UnixMilli(), data); err != nil {
		return err
	}
	for _, old := range s.state.Findings {
		if old.Files.Key != f.Files.Key && !slices.Contains(kept, old) {
			s.discard(old.Files.Key)
		}
	}
	s.state.Findings, s.changed = append(kept, f), true
	s.announce = append(s.announce, Event{Type: Stored, Shard: s.Index, Object: f.Files.Key, Failure: f.Name})
	return nil
}

// makeRoom drops the oldest notes, and earlier failures that this job has settled, until
// another finding of that size fits.
func (s *Shard) makeRoom(kept []Finding, size int64) ([]Finding, error) {
	for len(kept) >= maxFindings || findingBytes(kept)+size > s.Limit/2 {
		i := slices.IndexFunc(kept, func(f Finding) bool { return !f.counts() && (!f.due() || s.state.Reruns[f.id()].settles()) })
		if i < 0 {
			return nil, fmt.Errorf("a shard keeps %d failures in %d bytes", maxFindings, s.Limit/2)
		}
		kept = slices.Delete(kept, i, i+1)
	}
	return kept, nil
}

func findingBytes(list []Finding) (n int64) {
	for _, f := range list {
		n += f.Files.Size
	}
	return n
}
