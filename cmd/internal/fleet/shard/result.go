package shard

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// Readers is how many requests a reader of the store sends at once.
const Readers = 16

// A Result is the state of one job in a store.
type Result struct {
	Target
	Job     string
	Build   string    `json:",omitempty"` // of the shard that started last
	Started time.Time `json:",omitzero"`
	Ended   time.Time `json:",omitzero"` // zero while a shard may be at work
	Count   int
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

	done   bool
	report string
}

// Done reports whether the shard has run the job's build to its end.
func (s *Status) Done() bool { return s.done }

// A Failure is the best record of a failure that any shard has.
type Failure struct {
	Name, Key string
	Size      int
	Minimized bool
	Note      string  `json:",omitempty"`
	Earlier   bool    `json:",omitempty"`
	Rerun     Outcome `json:",omitempty"` // in this job, of an earlier failure
	Shards    []int   // that have found it

	best Finding
}

// Read reads the result of a job, or if job is empty, of the one that began last.
func Read(ctx context.Context, b bucket.Bucket, job string, now time.Time) (*Result, error) {
	r := &Result{bucket: b, Failures: []*Failure{}}
	states, err := r.readHeads(ctx)
	if err != nil {
		return nil, fmt.Errorf("%v: %w", b, err)
	}
	last := lastStarted(states, job)
	r.Target, r.Job, r.Count = last.Target, cmp.Or(job, last.Job), last.Count
	if id, ok := findJob(states, job); ok {
		r.Job, r.Count, r.Build = id.Job, id.Count, id.Build
	}
	states = slices.DeleteFunc(states, func(s *State) bool {
		err := s.belongs(prefix(s.Index), r.Target)
		if err != nil {
			r.Problems = append(r.Problems, err.Error())
		}
		return err != nil
	})
	r.addShards(states, now)
	r.addFailures(states)
	return r, nil
}

// current reports whether a state is of the job and its build.
func (r *Result) current(s *State) bool { return s.of(r.Job, r.Count, r.Build) }

func (r *Result) addFailures(states []*State) {
	reruns := make(map[string]Outcome)
	for _, s := range states {
		if r.current(s) {
			maps.Copy(reruns, s.Reruns)
		}
	}
	failures := make(map[string]*Failure)
	for _, s := range states {
		past := s.pastJob(jobID{r.Job, r.Build, r.Count})
		r.Dropped += past.Dropped + len(past.Failures)
		for _, f := range s.Findings {
			f.Earlier = f.Earlier || !r.current(s)
			if slices.Contains(past.Failures, f.Name) { // whatever other jobs have made of it
				f.Earlier, f.Note = false, ""
				r.Dropped-- // it has not had to make room
			}
			failures[f.Name] = failures[f.Name].with(f, s.Index, cmp.Or(reruns[f.id()], Pending))
		}
	}
	byKey := func(a, b *Failure) int { return cmp.Or(cmp.Compare(a.Key, b.Key), cmp.Compare(a.Name, b.Name)) }
	all := slices.SortedFunc(maps.Values(failures), byKey)
	for _, f := range all {
		switch {
		case f.best.Suspect && slices.ContainsFunc(all, func(g *Failure) bool { return g.best.confirms(&f.best) }):
		case f.best.standing() == failsJob:
			r.Failures = append(r.Failures, f)
		default:
			r.Others = append(r.Others, f)
		}
	}
}

// lastStarted returns the state of the shard that started last, in the job if it has any.
func lastStarted(states []*State, job string) *State {
	if in := ordered.Filter(states, func(s *State) bool { return job != "" && s.Job == job }); len(in) > 0 {
		states = in
	}
	return slices.MaxFunc(states, func(a, b *State) int { return a.Started.Compare(b.Started) })
}

// readHeads returns the heads of all shards that can be read, at least one.
func (r *Result) readHeads(ctx context.Context) (states []*State, err error) {
	if r.members, err = members(ctx, r.bucket); err != nil {
		return nil, err
	}
	each := make([][]*State, len(r.members))
	bad := make([]error, len(r.members))
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(Readers)
	for k, i := range r.members {
		g.Go(func() error {
			defer fatal.OnPanic()
			all, _, err := readStates(ctx, r.bucket, i, "")
			if each[k] = heads(all); isBad(err) {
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
	if states = slices.Concat(each...); len(states) == 0 {
		return nil, cmp.Or(cmp.Or(bad...), errors.New("no shard has written here (give the URL that the shards have as -store)"))
	}
	return states, nil
}

func (r *Result) addShards(states []*State, now time.Time) {
	inJob := make([][]*State, r.Count)
	for _, s := range states {
		if s.Job == r.Job && s.Index <= r.Count {
			inJob[s.Index-1] = append(inJob[s.Index-1], s)
		}
		if !r.current(s) {
			continue
		}
		r.Dropped += s.Dropped
		if r.Started.IsZero() || s.Started.Before(r.Started) {
			r.Started = s.Started
		}
		if s.Updated.After(r.Ended) {
			r.Ended = s.Updated
		}
	}
	for i, states := range inJob {
		s := r.status(states, now)
		s.Index = i + 1
		r.Shards, r.Counts = append(r.Shards, s), r.Plus(s.Counts)
	}
	if slices.ContainsFunc(states, func(s *State) bool { return r.current(s) && s.Phase == Running }) {
		r.Ended = time.Time{}
	}
}

// status returns that of a shard, from its heads with the name of the job.
func (r *Result) status(states []*State, now time.Time) Status {
	status := Status{State: Missing}
	if s := ordered.Find(states, r.current); s != nil {
		status = Status{
			State: s.phase(now), Error: s.Error, Updated: s.Updated, Starts: s.Starts,
			Counts: s.Counts, Stored: s.Stored, Imported: s.Imported, done: s.done(), report: s.Report.Key,
		}
	} else if len(states) > 0 && states[0].Count == r.Count {
		status = Status{State: Outdated, Updated: states[0].Updated}
	}
	if len(states) > 1 {
		status.State, status.done = Doubled, false
	}
	return status
}

// with returns the failure, which may be nil, with another finding and the outcome of its rerun.
func (f *Failure) with(n Finding, shard int, rerun Outcome) *Failure {
	if f == nil || n.standing() > f.best.standing() {
		f = &Failure{best: n}
	}
	if n.standing() < f.best.standing() {
		return f
	}
	if !f.best.replaces(&n) {
		f.best = n
	}
	if n.standing() == needsRerun && f.Rerun != Pending && (f.Rerun == "" || rerun != Passed) { // the worst of all
		f.Rerun = rerun
	}
	b := f.best
	return &Failure{b.Name, b.Key, b.Size, b.Shrunk, b.Note, b.Earlier, f.Rerun, slices.Compact(append(f.Shards, shard)), b}
}

// All returns the failures, and then the others.
func (r *Result) All() []*Failure { return slices.Concat(r.Failures, r.Others) }

// Pending returns the earlier failures that the job has not settled.
func (r *Result) Pending() []*Failure {
	return ordered.Filter(r.Others, func(f *Failure) bool { return f.Rerun == Pending })
}

// Complete reports whether every shard is done, every earlier failure is settled, and all
// objects could be read.
func (r *Result) Complete() bool {
	return len(r.Problems) == 0 && len(r.Pending()) == 0 && !slices.ContainsFunc(r.Shards, func(s Status) bool { return !s.done })
}

// Account returns what decides the verdict on the job.
func (r *Result) Account() verdict.Account {
	a := r.Counts.Account()
	if a.Failures = len(r.Failures) + r.Dropped; !r.Complete() {
		a.Untested++
	}
	return a
}

// Files reads the files of a failure.
func (r *Result) Files(ctx context.Context, f *Failure) (Files, error) {
	return r.files(ctx, f.best.Files.Key, func(s *State) string {
		return ordered.Find(s.Findings, func(n Finding) bool { return n.Name == f.Name }).Files.Key
	})
}

// Report reads the report of a shard. It is nil if there is none.
func (r *Result) Report(ctx context.Context, s *Status) (Files, error) {
	if s.report == "" {
		return nil, nil
	}
	return r.files(ctx, s.report, func(s *State) string { return s.Report.Key })
}

// files reads an object. If its shard has replaced it, it reads the one that another state names.
func (r *Result) files(ctx context.Context, key string, named func(*State) string) (Files, error) {
	for tried := []string{""}; ; {
		files, err := readFiles(ctx, r.bucket, key, r.Target)
		if !gone(err) {
			return files, err
		}
		states, _, err := readStates(ctx, r.bucket, shardOf(key), "")
		if err != nil {
			return nil, err
		}
		tried = append(tried, key)
		i := slices.IndexFunc(states, func(s *State) bool { return !slices.Contains(tried, named(s)) })
		if i < 0 {
			return nil, &BadObject{key, errMissing}
		}
		key = named(states[i])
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

// Tally counts the shards by state: "4 shards: 3 ended, 1 missing".
func (r *Result) Tally() string {
	count := make(map[Phase]int)
	for _, s := range r.Shards {
		count[s.State]++
	}
	var parts []string
	for _, p := range Phases {
		if count[p] > 0 {
			parts = append(parts, fmt.Sprint(count[p], " ", p))
		}
	}
	return plural.Of(r.Count, "shard") + ": " + strings.Join(parts, ", ")
}
