package shard

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/internal/bucket"
)

// A Phase is what a shard is doing, or how it has ended.
type Phase string

// The phases. A shard writes the first four; readers infer the others.
const (
	Running Phase = "running"
	Ended   Phase = "ended"
	Stopped Phase = "stopped" // by a signal
	Failed  Phase = "error"   // it could not go on; this says nothing of the code under test
	Late    Phase = "late"    // running, but silent for three heartbeats
	Missing Phase = "missing" // it has written nothing in this job
)

// Phases lists the phases.
var Phases = []Phase{Running, Ended, Stopped, Failed, Late, Missing}

// A State is what a shard says of itself.
type State struct {
	header
	ID
	Job, Build string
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
}

// Counts are the work of a shard in its job.
type Counts struct {
	Elapsed time.Duration
	Runs    uint64
	Adopted uint64 // scenarios of other queues from which the search went on
}

func (c Counts) plus(d Counts) Counts {
	return Counts{c.Elapsed + d.Elapsed, c.Runs + d.Runs, c.Adopted + d.Adopted}
}

// A Finding is a failure in the store.
type Finding struct {
	Name    string // the same on every shard; usable as a file name
	Key     string // what fails, for people
	Size    int    // smaller is better
	Shrunk  bool
	Suspect bool   `json:",omitempty"` // not confirmed; a confirmed finding with its key takes its place, whatever its name
	Note    string `json:",omitempty"` // why it does not count as a failure
	Earlier bool   `json:",omitempty"` // of an earlier job
	Claim   string `json:",omitempty"` // key of the shard's claim to it
	Files   Ref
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
	case len(s.Findings) > maxFindings || len(s.News) > maxNews:
		return fmt.Errorf("%d failures and %d packs", len(s.Findings), len(s.News))
	case s.Report.Key != "" && !own(s.Report):
		return fmt.Errorf("report %q", s.Report.Key)
	}
	for _, f := range s.Findings {
		if !findingName.MatchString(f.Name) || !own(f.Files) || f.Claim != "" && !claimName.MatchString(f.Claim) {
			return fmt.Errorf("failure %q", f.Name)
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

// readState reads the last state of shard i. It returns nil if there is none, or if its
// key is known.
func readState(ctx context.Context, b bucket.Bucket, i int, known string) (s *State, key string, err error) {
	const tries = 5 // the shard may replace it between the listing and the read
	for range tries {
		keys, err := list(ctx, b, i, stateKind)
		if err != nil || len(keys) == 0 {
			return nil, "", err
		}
		if key = keys[len(keys)-1]; key == known {
			return nil, key, nil
		}
		s = new(State)
		if _, err = get(ctx, b, key, stateKind, s); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, key, err
		}
		if err := s.check(i); err != nil {
			return nil, key, &BadObject{key, fmt.Errorf("invalid: %w", err)}
		}
		return s, key, nil
	}
	return nil, "", fmt.Errorf("%s is listed, but cannot be read", key)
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
