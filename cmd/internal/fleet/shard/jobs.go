package shard

import (
	"cmp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// The most past jobs in a state, and the most names of failures in all of them.
const (
	maxPastJobs     = 32
	maxPastFailures = 2 * maxFindings
)

// A jobID identifies a job.
type jobID struct {
	Job, Build string
	Count      int
}

// A jobRecord is what a shard keeps of a job after another one has replaced its state.
type jobRecord struct {
	jobID
	Unnamed     bool      `json:",omitempty"`
	First, Last time.Time // starts
	Failures    []string  `json:",omitempty"` // names
	Dropped     int       `json:",omitempty"`
}

// record returns the record of the state's own job, without its failures.
func (s *State) record() jobRecord {
	return jobRecord{jobID: jobID{s.Job, s.Build, s.Count}, Unnamed: s.Unnamed, First: s.Started, Last: s.Started}
}

// pastJobs returns the records that the shard takes over from its heads, newest first.
func (s *Shard) pastJobs(heads []*State) (past []jobRecord) {
	for _, old := range heads {
		own := old.record()
		if !s.sameJob(old) { // or its failures still count
			own.Dropped = old.Dropped
			for _, f := range old.Findings {
				if f.standing() == failsJob {
					own.Failures = append(own.Failures, f.Name)
				}
			}
		}
		for _, j := range append([]jobRecord{own}, old.Past...) {
			past = addRecord(past, j)
		}
	}
	if s.Unnamed || s.Restart { // a return to earlier code is a new job
		past = slices.DeleteFunc(past, func(j jobRecord) bool { return j.jobID == s.state.record().jobID })
	}
	slices.SortStableFunc(past, func(a, b jobRecord) int { return b.Last.Compare(a.Last) })
	names := 0
	for i, j := range past {
		if names += len(j.Failures); i == maxPastJobs || i > 0 && names > maxPastFailures {
			return past[:i]
		}
	}
	return past
}

// addRecord adds a record to a list that has one for each job.
func addRecord(list []jobRecord, j jobRecord) []jobRecord {
	i := slices.IndexFunc(list, func(old jobRecord) bool { return old.jobID == j.jobID })
	if i < 0 {
		return append(list, j)
	}
	old := &list[i]
	if j.First.Before(old.First) {
		old.First = j.First
	}
	if j.Last.After(old.Last) {
		old.Last = j.Last
	}
	old.Unnamed, old.Dropped = old.Unnamed || j.Unnamed, max(old.Dropped, j.Dropped)
	old.Failures = ordered.Distinct(slices.Concat(old.Failures, j.Failures))
	return list
}

// began returns the time that orders the job among others. A requeued shard does not change
// it, unless the job is unnamed: that cannot be told from a return to earlier code.
func (j *jobRecord) began() time.Time {
	if j.Unnamed {
		return j.Last
	}
	return j.First
}

// findJob returns the job with that name that a shard has started last. An empty name stands for
// that of the job that began last.
func findJob(states []*State, name string) (id jobID, ok bool) {
	var jobs []jobRecord
	for _, s := range states {
		jobs = addRecord(jobs, s.record())
	}
	for _, s := range states {
		for _, j := range s.Past {
			j.Failures = nil
			jobs = addRecord(jobs, j)
		}
	}
	name = cmp.Or(name, slices.MaxFunc(jobs, func(a, b jobRecord) int { return a.began().Compare(b.began()) }).Job)
	if jobs = slices.DeleteFunc(jobs, func(j jobRecord) bool { return j.Job != name }); len(jobs) == 0 {
		return jobID{}, false
	}
	return slices.MaxFunc(jobs, func(a, b jobRecord) int { return a.Last.Compare(b.Last) }).jobID, true
}

// pastJob returns the state's record of a job, which is zero if it has none.
func (s *State) pastJob(id jobID) jobRecord {
	return ordered.Find(s.Past, func(j jobRecord) bool { return j.jobID == id })
}
