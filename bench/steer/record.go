package steer

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"

	"github.com/ijongo/ijongo/bench/stat"
)

// format is the version of a record.
const format = 1

// A Record is the result of a campaign. Times are CPU seconds of its search.
type Record struct {
	Format  int
	Subject string
	Arm     string
	Seed    uint64
	Commit  string
	Machine string

	Limit    float64
	CPU      float64            // until the limit, or the last bug
	Complete bool               // it found every bug
	Runs     uint64             // branches included
	First    map[string]float64 `json:",omitempty"` // of each bug or bin
	Best     map[string][]Level `json:",omitempty"` // of each max, rising
	Notes    []string           `json:",omitempty"` // failures that were not credited

	// These check the accounting: the search reports its own time.
	Charged float64 // the last time that it reported
	Used    float64 // by all processes of the campaign, confirmation included
}

// A Level is a record of a max annotation.
type Level struct{ Value, CPU float64 }

// String says in one line what the campaign found.
func (r *Record) String() string {
	s := fmt.Sprintf("%s, %s, seed %d: %.0f s (all processes %.0f s), %d runs", r.Subject, r.Arm, r.Seed, r.CPU, r.Used, r.Runs)
	const most = 4
	if len(r.First) > most {
		return fmt.Sprintf("%s; %d finds", s, len(r.First))
	}
	for _, name := range slices.Sorted(maps.Keys(r.First)) {
		s += fmt.Sprintf("; %s at %.1f s", name, r.First[name])
	}
	for _, name := range slices.Sorted(maps.Keys(r.Best)) {
		s += fmt.Sprintf("; %s %v", name, r.best(name, r.CPU))
	}
	return s
}

// cost is the time until a bug or bin.
func (r *Record) cost(name string) stat.Cost {
	at, found := r.First[name]
	return r.censor(at, found)
}

// reach is the time until a max had at least some value.
func (r *Record) reach(name string, value float64) stat.Cost {
	for _, l := range r.Best[name] {
		if l.Value >= value {
			return r.censor(l.CPU, true)
		}
	}
	return r.censor(0, false)
}

func (r *Record) censor(at float64, found bool) stat.Cost {
	if !found || at > r.CPU {
		return stat.Cost{Value: r.CPU, Censored: true}
	}
	return stat.Cost{Value: at}
}

// best is the value that a max had at some time.
func (r *Record) best(name string, at float64) (value float64) {
	for _, l := range r.Best[name] {
		if l.CPU <= at {
			value = l.Value
		}
	}
	return value
}

// Records are campaigns in the order in which they ended.
type Records []Record

// Load reads a file of records, one on each line. It need not exist.
func Load(file string) (list Records, err error) {
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	n := 0
	for line := range bytes.Lines(text) {
		n++
		var r Record
		if err := json.Unmarshal(line, &r); err != nil {
			return nil, fmt.Errorf("%s:%d:1: %w (remove the line, and its campaign runs again)", file, n, err)
		}
		if r.Format != format {
			return nil, fmt.Errorf("%s:%d:1: format %d (this command reads format %d; name another directory)", file, n, r.Format, format)
		}
		list = append(list, r)
	}
	return list, err
}

// Append adds a record to a file in one write, so that several commands can share the file.
func Append(file string, r Record) error {
	r.Format = format
	line, err := json.Marshal(r)
	if err != nil {
		return err
	}
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	_, err = f.Write(append(line, '\n'))
	return errors.Join(err, f.Close())
}

// find returns the latest record of a job's campaign, or nil.
func (list Records) find(j *Job) *Record {
	for i, r := range slices.Backward(list) {
		if r.Subject == j.Subject.Name && r.Arm == j.Arm && r.Seed == j.Seed {
			return &list[i]
		}
	}
	return nil
}

// Done reports whether running the job would tell nothing new.
func (list Records) Done(j *Job) bool {
	r := list.find(j)
	return r != nil && (r.Complete || r.Limit >= j.Limit.Seconds())
}

// For returns what there is of the jobs, each cut off at the limit of its job.
func (list Records) For(jobs []Job) (some Records) {
	for _, j := range jobs {
		if r := list.find(&j); r != nil {
			cut := *r
			cut.CPU = min(cut.CPU, j.Limit.Seconds())
			some = append(some, cut)
		}
	}
	return some
}

func (list Records) filter(keep func(*Record) bool) (some Records) {
	for _, r := range list {
		if keep(&r) {
			some = append(some, r)
		}
	}
	return some
}

func (list Records) of(subject, arm string) Records {
	return list.filter(func(r *Record) bool { return r.Subject == subject && r.Arm == arm })
}

func (list Records) each(cost func(*Record) stat.Cost) (costs []stat.Cost) {
	for _, r := range list {
		costs = append(costs, cost(&r))
	}
	return costs
}

func (list Records) costs(name string) []stat.Cost {
	return list.each(func(r *Record) stat.Cost { return r.cost(name) })
}
