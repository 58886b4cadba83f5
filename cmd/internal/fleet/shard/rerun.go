package shard

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
)

// An Outcome is what has become of an earlier failure in a job in which it has not failed.
type Outcome string

// The outcomes. A shard writes the first four, which settle a failure.
const (
	Passed    Outcome = "passed"
	Untested  Outcome = "skipped"   // the fuzz function skips its input
	Ignored   Outcome = "ignored"   // it fails, in a way that the job's flags or baseline accept
	Forgotten Outcome = "forgotten" // by [Config.Forget]; this outlasts the job
	Pending   Outcome = "pending"
)

func (o Outcome) settles() bool {
	return o == Passed || o == Untested || o == Ignored || o == Forgotten
}

// An Earlier is a failure of an earlier job that a shard has to run again.
type Earlier struct {
	Finding         // one of its records
	Records []Files // the files of all that can be read, at least one

	findings       []Finding
	taken, settled bool
}

// readOrphans returns the findings of those shards beyond the count for which this one answers.
func (s *Shard) readOrphans(ctx context.Context, members []int) (findings []Finding, err error) {
	for _, i := range members {
		if i <= s.Count || (i-1)%s.Count+1 != s.Index {
			continue
		}
		states, _, err := readStates(ctx, s.Bucket, i, "")
		if err := s.skip(err); err != nil {
			return nil, err
		}
		for _, state := range heads(states) {
			for _, f := range state.Findings {
				if f.Earlier = true; state.Target == s.Target {
					findings = append(findings, f)
				}
			}
		}
	}
	return findings, nil
}

// answerFor groups the findings that need a rerun by name. The caller holds s.mu.
func (s *Shard) answerFor(findings []Finding, before map[string]Outcome) {
	s.reruns = make(map[string]Outcome)
	byName := make(map[string]*Earlier)
	for _, f := range findings {
		switch {
		case f.standing() != needsRerun:
		case before[f.id()] == Forgotten || slices.Contains(s.Forget, f.Name):
			s.reruns[f.id()] = Forgotten
		case f.isConfirmedIn(findings):
		case byName[f.Name] == nil:
			byName[f.Name] = &Earlier{Finding: f, findings: []Finding{f}}
			s.earlier = append(s.earlier, byName[f.Name])
		default:
			byName[f.Name].findings = append(byName[f.Name].findings, f)
		}
	}
}

// Earlier returns the failures that the shard has to run again, each once. The caller reports
// one that fails with Found, and the others with Settle. Call it before the search, and again
// after it: what the store has not delivered by the first call comes with the second.
// The errors name the failures that cannot be read.
func (s *Shard) Earlier(ctx context.Context) (list []*Earlier, unread []error) {
	s.mu.Lock()
	due := slices.DeleteFunc(slices.Clone(s.earlier), func(e *Earlier) bool { return e.taken || s.failures[e.Name] })
	s.mu.Unlock()
	for _, e := range due {
		patient, cancel := context.WithTimeout(ctx, joinPatience)
		err := s.persist(patient, func(ctx context.Context) error { return s.readRecords(ctx, e) })
		cancel()
		e.taken = err == nil || isBad(err)
		if err == nil {
			list = append(list, e)
			continue
		}
		if unread = append(unread, fmt.Errorf("cannot read the earlier failure %s: %w", e.Name, err)); !e.taken {
			break // the store is down
		}
	}
	return list, unread
}

// readRecords reads the files of a failure. A process may have replaced those of one record
// while another process named them, so some may be gone.
func (s *Shard) readRecords(ctx context.Context, e *Earlier) error {
	e.Records = nil
	for _, f := range e.findings {
		files, err := readFiles(ctx, s.Bucket, f.Files.Key, s.Target)
		if err == nil {
			e.Records = append(e.Records, files)
		} else if !gone(err) {
			return err
		}
	}
	if e.Records == nil {
		return &BadObject{e.Files.Key, errMissing}
	}
	return nil
}

// Settle records that no record of an earlier failure fails this job.
func (s *Shard) Settle(e *Earlier, o Outcome) {
	s.mu.Lock()
	defer s.mu.Unlock()
	e.settled = true
	for _, f := range e.findings {
		s.reruns[f.id()] = o
	}
}

// unsettled returns an error if only earlier failures keep the shard from passing.
func (s *Shard) unsettled() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	var names []string
	for _, e := range s.earlier {
		if !e.settled {
			names = append(names, e.Name)
		}
	}
	if names == nil || len(s.failures) > 0 {
		return nil
	}
	return fmt.Errorf("%s not run again: %s (start the shard again; for one that can no longer run, add -forget NAME)",
		plural.Of(len(names), "earlier failure"), strings.Join(names, ", "))
}
