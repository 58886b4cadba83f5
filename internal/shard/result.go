package shard

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ijongo/ijongo/internal/bucket"
)

// Readers is how many requests a reader of the store sends at once.
const Readers = 16

// A Result is the state of one job in a store.
type Result struct {
	Target
	Job   string
	Count int
	Counts
	Shards   []Status
	Failures []*Failure // of this job, by key
	Others   []*Failure `json:",omitempty"` // notes, and failures of earlier jobs that have not come back
	Dropped  int        `json:",omitempty"` // failures that shards had no room for
	Problems []string   `json:",omitempty"` // objects that cannot be used

	bucket  bucket.Bucket
	members []int
}

// A Status is the state of one shard.
type Status struct {
	Index   int
	State   Phase
	Error   string    `json:",omitempty"`
	Updated time.Time `json:",omitzero"`
	Starts  int
	Counts
	Stored, Imported int // entries

	limited bool
	report  string
}

// OK reports whether the shard is at work, or has done its work.
func (s *Status) OK() bool {
	return s.State == Running || s.State == Ended || s.State == Stopped && !s.limited
}

// A Failure is the best record of a failure that any shard has.
type Failure struct {
	Name, Key string
	Size      int
	Minimized bool
	Note      string `json:",omitempty"`
	Earlier   bool   `json:",omitempty"`
	Shards    []int  // that have found it

	best Finding
}

// Read reads the result of a job, or if job is empty, of the one that started last.
func Read(ctx context.Context, b bucket.Bucket, job string, now time.Time) (*Result, error) {
	r := &Result{bucket: b, Failures: []*Failure{}}
	states, err := r.readStates(ctx)
	if err != nil {
		return nil, fmt.Errorf("%v: %w", b, err)
	}
	last := lastStarted(states, job)
	r.Target, r.Job, r.Count = last.Target, cmp.Or(job, last.Job), last.Count
	for i := range r.Count {
		r.Shards = append(r.Shards, Status{Index: i + 1, State: Missing})
	}
	failures := make(map[string]*Failure)
	for _, s := range states {
		if err := s.belongs(prefix(s.Index), r.Target); err != nil {
			r.Problems = append(r.Problems, err.Error())
			continue
		}
		current := s.Job == r.Job && s.Count == r.Count
		if current {
			r.addShard(s, now)
		}
		for _, f := range s.Findings {
			f.Earlier = f.Earlier || !current
			failures[f.Name] = failures[f.Name].with(f, s.Index)
		}
	}
	r.addFailures(failures)
	return r, nil
}

func (r *Result) addFailures(failures map[string]*Failure) {
	byKey := func(a, b *Failure) int { return cmp.Or(cmp.Compare(a.Key, b.Key), cmp.Compare(a.Name, b.Name)) }
	all := slices.SortedFunc(maps.Values(failures), byKey)
	for _, f := range all {
		switch {
		case f.best.Suspect && slices.ContainsFunc(all, func(g *Failure) bool { return g.best.settles(&f.best) }):
		case f.best.counts():
			r.Failures = append(r.Failures, f)
		default:
			r.Others = append(r.Others, f)
		}
	}
}

// lastStarted returns the state of the shard that started last, in the job if it has any.
func lastStarted(states []*State, job string) *State {
	if in := slices.DeleteFunc(slices.Clone(states), func(s *State) bool { return job == "" || s.Job != job }); len(in) > 0 {
		states = in
	}
	return slices.MaxFunc(states, func(a, b *State) int { return a.Started.Compare(b.Started) })
}

// readStates returns the states that can be read, at least one.
func (r *Result) readStates(ctx context.Context) (states []*State, err error) {
	if r.members, err = members(ctx, r.bucket); err != nil {
		return nil, err
	}
	states = make([]*State, len(r.members))
	bad := make([]error, len(r.members))
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(Readers)
	for k, i := range r.members {
		g.Go(func() (err error) {
			if states[k], _, err = readState(ctx, r.bucket, i, ""); isBad(err) {
				bad[k], err = err, nil
			}
			return err
		})
	}
	if err := g.Wait(); err != nil {
		return nil, err
	}
	for _, err := range bad {
		if err != nil {
			r.Problems = append(r.Problems, err.Error())
		}
	}
	if states = slices.DeleteFunc(states, func(s *State) bool { return s == nil }); len(states) == 0 {
		return nil, cmp.Or(cmp.Or(bad...), errors.New("no shard has written here (give the URL that the shards have as -store)"))
	}
	return states, nil
}

func (r *Result) addShard(s *State, now time.Time) {
	r.Shards[s.Index-1] = Status{
		Index: s.Index, State: s.phase(now), Error: s.Error, Updated: s.Updated, Starts: s.Starts,
		Counts: s.Counts, Stored: s.Stored, Imported: s.Imported, limited: s.Limited, report: s.Report.Key,
	}
	r.Counts = r.plus(s.Counts)
	r.Dropped += s.Dropped
}

// with returns the failure, which may be nil, with the finding of another shard.
func (f *Failure) with(n Finding, shard int) *Failure {
	if f == nil || f.Earlier && !n.Earlier {
		f = &Failure{best: n}
	}
	if n.Earlier != f.best.Earlier {
		return f
	}
	if !f.best.replaces(&n) {
		f.best = n
	}
	b := f.best
	return &Failure{b.Name, b.Key, b.Size, b.Shrunk, b.Note, b.Earlier, append(f.Shards, shard), b}
}

// Complete reports whether the result can be trusted as far as it goes.
func (r *Result) Complete() bool {
	return len(r.Problems) == 0 && !slices.ContainsFunc(r.Shards, func(s Status) bool { return !s.OK() })
}

// Files reads the files of a failure.
func (r *Result) Files(ctx context.Context, f *Failure) (Files, error) {
	return r.files(ctx, f.best.Files.Key, func(s *State) string {
		if i := slices.IndexFunc(s.Findings, func(n Finding) bool { return n.Name == f.Name }); i >= 0 {
			return s.Findings[i].Files.Key
		}
		return ""
	})
}

// Report reads the report of a shard. It is nil if there is none.
func (r *Result) Report(ctx context.Context, s *Status) (Files, error) {
	if s.report == "" {
		return nil, nil
	}
	return r.files(ctx, s.report, func(s *State) string { return s.Report.Key })
}

// files reads an object. If its shard has replaced it, it reads the one that the new state names.
func (r *Result) files(ctx context.Context, key string, named func(*State) string) (Files, error) {
	for {
		files, err := readFiles(ctx, r.bucket, key, r.Target)
		if !gone(err) {
			return files, err
		}
		s, _, err := readState(ctx, r.bucket, shardOf(key), "")
		if err != nil {
			return nil, err
		}
		if s == nil || named(s) == "" || named(s) == key {
			return nil, &BadObject{key, errors.New("the object is missing")}
		}
		key = named(s)
	}
}

// Members returns the shards that have written to the store, in any job.
func (r *Result) Members() []int { return r.members }

// Corpus calls add with the entries of shard i, some perhaps twice, and returns the packs
// that cannot be used.
func (r *Result) Corpus(ctx context.Context, i int, add func([]byte) error) (bad []error, err error) {
	done := make(map[string]bool)
	for again := true; again; { // a pack that is gone has been merged into another
		again = false
		keys, err := list(ctx, r.bucket, i, packKind)
		if err != nil {
			return bad, err
		}
		for _, key := range slices.DeleteFunc(keys, func(key string) bool { return done[key] }) {
			done[key] = true
			entries, _, err := readPack(ctx, r.bucket, key, r.Target)
			switch {
			case isBad(err):
				bad = append(bad, err)
			case gone(err):
				again = true
			case err != nil:
				return bad, err
			}
			for _, e := range entries {
				if err := add(e); err != nil {
					return bad, err
				}
			}
		}
	}
	return bad, nil
}
