package shard

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// A Phase is what a shard is doing, or how it has ended.
type Phase string

// The phases. A shard writes the first four; readers infer the others.
const (
	Running  Phase = "running"
	Ended    Phase = "ended"
	Stopped  Phase = "stopped"  // by a signal
	Failed   Phase = "error"    // it could not go on; this says nothing of the code under test
	Late     Phase = "late"     // running, but silent for three heartbeats
	Doubled  Phase = "doubled"  // several processes of the job have been this shard at once
	Outdated Phase = "outdated" // it has run another build than the shard that started last
	Missing  Phase = "missing"  // it has written nothing in this job
)

// Phases lists the phases.
var Phases = []Phase{Running, Ended, Stopped, Failed, Late, Doubled, Outdated, Missing}

// A State is what a process says of itself.
type State struct {
	header
	ID
	Job, Build string
	Unnamed    bool `json:",omitempty"` // see [Config.Unnamed]
	Phase      Phase
	Error      string `json:",omitempty"`
	Limited    bool   // by time or runs, so that a signal cuts it short

	Started, Updated time.Time     // in this job, by its own clock
	Heartbeat        time.Duration // the longest time between states
	Starts           int           // in this job
	Lives            int           // starts in all jobs

	Counts
	Stored, Imported int // entries

	Findings []Finding `json:",omitempty"`
	Dropped  int       `json:",omitempty"` // findings beyond the limits
	Report   Ref       `json:",omitzero"`
	News     []string  `json:",omitempty"` // keys of packs of any shard, newest first

	Reruns   map[string]Outcome `json:",omitempty"` // of earlier findings of any shard, by [Finding.id]
	Replaces map[string]int64   `json:",omitempty"` // by writer, the order of the last state that this process took over
	Past     []jobRecord        `json:",omitempty"` // the jobs of earlier starts, newest first

	key   string // empty until it is stored
	order int64
}

// Counts are the work of a shard in its job.
type Counts struct {
	Elapsed time.Duration
	Runs    uint64
	Adopted uint64 // scenarios of other queues from which the search went on

	Undecided uint64 `json:",omitempty"` // runs

	// As in a [verdict.Account]:
	verdict.Gaps
	Unaccounted uint64        `json:",omitempty"`
	Untested    int           `json:",omitempty"`
	Goals       verdict.Goals `json:",omitempty"`
}

// Account returns the counts that decide a verdict. Without any run it is a pass, as tests may have none to run.
func (c Counts) Account() verdict.Account {
	return verdict.Account{Runs: max(c.Runs, 1), Gaps: c.Gaps, Unaccounted: c.Unaccounted, Untested: c.Untested, Goals: c.Goals}
}

// Plus returns the sum of two counts.
func (c Counts) Plus(d Counts) Counts {
	return Counts{
		c.Elapsed + d.Elapsed, c.Runs + d.Runs, c.Adopted + d.Adopted, c.Undecided + d.Undecided,
		c.Gaps.Plus(d.Gaps), c.Unaccounted + d.Unaccounted, c.Untested + d.Untested, c.Goals.Plus(d.Goals),
	}
}

// A Ref names an object.
type Ref struct {
	Key  string
	Size int64
}

var findingName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_.-]{0,127}$`)

// check returns an error unless shard i could have written the state.
func (s *State) check(i int) error {
	own := func(r Ref) bool { return isKey(r.Key, filesKind) && shardOf(r.Key) == i && r.Size >= 0 }
	switch {
	case s.Index != i || !s.valid() || s.Count > MaxCount:
		return fmt.Errorf("the state of shard %v", s.ID)
	case !slices.Contains([]Phase{Running, Ended, Stopped, Failed}, s.Phase):
		return fmt.Errorf("phase %q", s.Phase)
	case len(s.News) > maxNews:
		return fmt.Errorf("%d packs", len(s.News))
	case s.Report.Key != "" && !own(s.Report):
		return fmt.Errorf("report %q", s.Report.Key)
	}
	for _, f := range s.Findings {
		if !findingName.MatchString(f.Name) || !own(f.Files) || f.Claim != "" && !claimName.MatchString(f.Claim) {
			return fmt.Errorf("failure %q", f.Name)
		}
	}
	for _, j := range s.Past {
		if j.Count < 1 || j.Count > MaxCount {
			return fmt.Errorf("a job of %d shards", j.Count)
		}
	}
	for _, o := range s.Reruns {
		if !o.settles() {
			return fmt.Errorf("outcome %q", o)
		}
	}
	for _, key := range s.News {
		if !isKey(key, packKind) {
			return fmt.Errorf("pack %q", key)
		}
	}
	return nil
}

// phase returns the phase as a reader sees it.
func (s *State) phase(now time.Time) Phase {
	if s.Phase == Running && now.Sub(s.Updated) > 3*s.Heartbeat {
		return Late
	}
	return s.Phase
}

// of reports whether the state is of a job with so many shards and that build.
func (s *State) of(job string, count int, build string) bool {
	return s.Job == job && s.Count == count && s.Build == build
}

// names reports whether the state refers to the files with that key.
func (s *State) names(key string) bool {
	return key == s.Report.Key || slices.ContainsFunc(s.Findings, func(f Finding) bool { return f.Files.Key == key })
}

// done reports whether the search has reached its end. That of one without a limit is a signal.
func (s *State) done() bool { return s.Phase == Ended || s.Phase == Stopped && !s.Limited }

// getState reads and checks a state.
func getState(ctx context.Context, b bucket.Bucket, key string) (*State, error) {
	s := &State{key: key, order: orderOf(key)}
	if _, err := get(ctx, b, key, stateKind, s); err != nil {
		return nil, err
	}
	if err := s.check(shardOf(key)); err != nil {
		return nil, &BadObject{key, fmt.Errorf("invalid: %w", err)}
	}
	return s, nil
}

// withStateKeys calls read with the keys of the states of shard i, newest first. It lists
// them again if one is gone, as a process may replace it between the listing and the read.
func withStateKeys(ctx context.Context, b bucket.Bucket, i int, read func(keys []string) error) error {
	const tries = 5
	for range tries {
		keys, err := list(ctx, b, i, stateKind)
		if err != nil {
			return err
		}
		slices.Reverse(keys)
		if err := read(keys); !gone(err) {
			return err
		}
	}
	return fmt.Errorf("a state of shard %d is listed, but cannot be read", i)
}

// readState reads the newest state of shard i. It returns nil if there is none, or if its
// key is known.
func readState(ctx context.Context, b bucket.Bucket, i int, known string) (s *State, key string, err error) {
	err = withStateKeys(ctx, b, i, func(keys []string) (err error) {
		if key = ""; len(keys) == 0 {
			return nil
		}
		if key = keys[0]; key != known {
			s, err = getState(ctx, b, key)
		}
		return err
	})
	return s, key, err
}

// readStates reads the states of shard i, newest first, except the one with the known key.
// It also returns the keys of all.
func readStates(ctx context.Context, b bucket.Bucket, i int, known string) (states []*State, keys []string, err error) {
	err = withStateKeys(ctx, b, i, func(listed []string) error {
		states, keys = nil, listed
		for _, key := range keys {
			if key == known {
				continue
			}
			s, err := getState(ctx, b, key)
			if err != nil {
				return err
			}
			states = append(states, s)
		}
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	return states, keys, nil
}

// heads returns the states of a shard that no other replaces. There are several only if
// several processes have been that shard at once.
func heads(states []*State) []*State {
	return slices.DeleteFunc(slices.Clone(states), func(old *State) bool {
		return slices.ContainsFunc(states, func(s *State) bool {
			return s.Writer == old.Writer && s.order > old.order || s.Replaces[old.Writer] >= max(old.order, 1)
		})
	})
}

// members returns the indexes of the shards that have ever written to the store.
func members(ctx context.Context, b bucket.Bucket) (all []int, err error) {
	names, err := b.List(ctx, shardsDir)
	for _, name := range names {
		if i, err := strconv.Atoi(name); err == nil && 1 <= i && i <= MaxCount && path.Base(prefix(i)) == name {
			all = append(all, i)
		}
	}
	return all, err
}
