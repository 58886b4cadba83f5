package runner

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// format is the version of a record.
const format = 2

// A Cost is what a search has spent.
type Cost struct {
	CPU  float64 `json:",omitempty"` // seconds
	Runs uint64  `json:",omitempty"` // a branch from a snapshot is one
}

// exceeds reports whether a cost is beyond a limit. A worker stops by itself at the limit of runs.
func (c Cost) exceeds(limit Cost) bool { return c != c.within(limit) }

// within returns a cost that is cut off at a limit.
func (c Cost) within(limit Cost) Cost {
	if limit.CPU > 0 {
		c.CPU = min(c.CPU, limit.CPU)
	}
	return c
}

// round rounds seconds to milliseconds, which keeps records short.
func round(seconds float64) float64 { return math.Round(seconds*1000) / 1000 }

// A Record is the result of a campaign.
type Record struct {
	Format  int
	Subject string
	Arm     string
	Seed    uint64
	Setup   string // see [Job]
	Commit  string
	Machine string

	Limit     Cost
	Spent     Cost // until the limit, or the last bug
	Complete  bool `json:",omitempty"` // it has found every bug
	Shortened bool `json:",omitempty"` // Limit and Spent have less CPU time than it had; its counts of runs are of all

	Bugs   map[string]Cost   `json:",omitempty"` // until each first find
	Bins   map[string]Cost   `json:",omitempty"` // until each first hit
	Stages map[string]Visits `json:",omitempty"`
	Others []Other           `json:",omitempty"`
	Notes  []string          `json:",omitempty"` // on failures that were not credited
	Effort *Effort           `json:",omitempty"`
	Funnel []Passes          `json:",omitempty"` // of the suspicion that it has sought, by stage

	// These CPU seconds check the accounting, since the search reports its own time.
	Charged float64 // the last that it has reported
	Used    float64 // by all processes of the campaign, confirmation included
}

// Visits say how soon and how often runs have got somewhere. A branch from a snapshot has got wherever
// the run of the snapshot had.
type Visits struct {
	First Cost   // until the end of the first of them
	Runs  uint64 // of those in Spent
}

// Passes say how many runs have passed a stage of a suspicion.
type Passes struct {
	Stage string
	Runs  uint64
	Why   string `json:",omitempty"` // if it is the first stage that none has passed
}

// An Other is a failure that is none of the subject's bugs.
type Other struct {
	Key string
	Visits
}

// Found reports whether the campaign has found a bug.
func (r *Record) Found(bug string) bool { return !r.UntilBug(bug).Censored }

// String says in one line what the campaign has found.
func (r *Record) String() string {
	s := fmt.Sprintf("%s, %s, seed %d: %.1f s (all processes %.1f s), %d runs", r.Subject, r.Arm, r.Seed, r.Spent.CPU, r.Used, r.Spent.Runs)
	for _, name := range slices.Sorted(maps.Keys(r.Bugs)) {
		s += fmt.Sprintf("; found %s at %.1f s", name, r.Bugs[name].CPU)
	}
	if len(r.Stages) > 0 {
		s += fmt.Sprintf("; stages: %d", len(r.Stages))
	}
	if len(r.Bins) > 0 {
		s += fmt.Sprintf("; bins: %d", len(r.Bins))
	}
	for _, o := range r.Others {
		s += "; ANOTHER FAILURE: " + quote.Line(o.Key)
	}
	return s
}

// An Until is the cost until a find. If it is censored there was none, and it is that of the whole campaign.
type Until struct {
	Cost
	Censored bool
}

// UntilBug returns the cost until a bug was found.
func (r *Record) UntilBug(name string) Until {
	at, found := r.Bugs[name]
	return r.censor(at, found)
}

// UntilBin returns the cost until a bin was hit.
func (r *Record) UntilBin(name string) Until {
	at, found := r.Bins[name]
	return r.censor(at, found)
}

// UntilStage returns the cost until a stage was reached.
func (r *Record) UntilStage(name string) Until {
	v, found := r.Stages[name]
	return r.censor(v.First, found)
}

func (r *Record) censor(at Cost, found bool) Until {
	if !found || at.CPU > r.Spent.CPU {
		return Until{r.Spent, true}
	}
	return Until{Cost: at}
}

// until returns the record with a shorter limit of CPU time, so that later finds are censored. Its
// counts of runs stay those of the whole campaign.
func (r Record) until(cpu float64) Record {
	limit := Cost{CPU: cpu}
	r.Shortened = r.Shortened || r.Spent.exceeds(limit)
	r.Spent, r.Limit = r.Spent.within(limit), r.Limit.within(limit)
	return r
}

// Records are campaigns in the order in which they ended.
type Records []Record

// Load reads a file of records, one on each line.
func Load(file string) (list Records, err error) {
	text, err := os.ReadFile(file)
	n := 0
	for line := range bytes.Lines(text) {
		n++
		var version struct{ Format int }
		var r Record
		switch err := json.Unmarshal(line, &version); {
		case err != nil:
			return nil, fmt.Errorf("%s:%d:1: %w (remove the line, and its campaign runs again)", file, n, err)
		case version.Format != format:
			return nil, fmt.Errorf("%s:%d:1: format %d, and this command reads format %d (use the commit that wrote it, or another file)", file, n, version.Format, format)
		}
		if err := json.Unmarshal(line, &r); err != nil {
			return nil, fmt.Errorf("%s:%d:1: %w (remove the line, and its campaign runs again)", file, n, err)
		}
		list = append(list, r)
	}
	return list, err
}

// Encode returns the records as [Load] reads them.
func (list Records) Encode() (text []byte, err error) {
	for _, r := range list {
		r.Format = format
		line, err := json.Marshal(r)
		if err != nil {
			return nil, err
		}
		text = append(append(text, line...), '\n')
	}
	return text, nil
}

// appendRecord adds a record to a file in one write, so that several campaigns can share the file.
func appendRecord(file string, r *Record) error {
	line, err := Records{*r}.Encode()
	if err != nil {
		return err
	}
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	_, err = f.Write(line)
	return errors.Join(err, f.Close())
}

// answer returns a record that makes it needless to run a job, or nil.
func (list Records) answer(j *Job) *Record {
	for i, r := range slices.Backward(list) {
		longEnough := r.Complete || r.Limit.CPU == 0 || j.Limit.CPU > 0 && r.Limit.CPU >= j.Limit.CPU
		if r.Setup == j.Setup && r.Seed == j.Seed && r.Limit.Runs == j.Limit.Runs && longEnough {
			return &list[i]
		}
	}
	return nil
}

// Latest returns the last record of each subject, arm and seed, of whichever setup, and cut off at a
// limit of CPU time.
func (list Records) Latest(cpu float64) (latest Records) {
	type key struct {
		subject, arm string
		seed         uint64
	}
	seen := map[key]bool{}
	for _, r := range slices.Backward(list) {
		if k := (key{r.Subject, r.Arm, r.Seed}); !seen[k] {
			seen[k] = true
			latest = append(latest, r.until(cpu))
		}
	}
	slices.Reverse(latest)
	return latest
}

// Filter returns the records that keep accepts.
func (list Records) Filter(keep func(*Record) bool) Records {
	return ordered.Filter(list, func(r Record) bool { return keep(&r) })
}
