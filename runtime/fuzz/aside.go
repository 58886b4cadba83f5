package fuzz

import (
	"sync"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/run"
)

// A passing lets the runs of a library go past the violations of known annotations, and lists
// those of the run in progress. In a cluster the executor does that.
type passing struct {
	mu       sync.Mutex
	failures []run.Failure
}

func (p *passing) start() {
	run.PassKnownAnnotations(func(v *ijon.Violation) {
		p.mu.Lock()
		defer p.mu.Unlock()
		for _, f := range p.failures {
			if f.Check == v.Oracle {
				return
			}
		}
		ijon.Logf("known: %v", v)
		p.failures = append(p.failures, run.Failure{Check: v.Oracle, Text: v.Error()})
	})
}

// take appends the violations since its last call to a list.
func (p *passing) take(list []run.Failure) []run.Failure {
	p.mu.Lock()
	defer p.mu.Unlock()
	list, p.failures = append(list, p.failures...), p.failures[:0]
	return list
}

// classify counts the failures of the run in hand that the executor or the runner have set aside, and
// whether the run has told anything. The failure with which a run ends is left to fail.
func (s *search) classify(c *candidate, o *wire.Outcome) {
	ran := &s.run.outcome
	s.informExecutor(o)
	s.noteOverrun(c)
	for i := range ran.Passed {
		f := &ran.Passed[i]
		if a := s.setAside(wire.Known, ijon.ViolationKey(f.Check, f.State), ""); a != nil {
			s.sendExample(a, c, violation(f), ran.Passed[:i])
		}
	}
	if w := ran.Withdrawn; w != nil {
		withdrawn, class, why := violation(&w.Failure), w.Class, w.Why
		if ignored := s.class(withdrawn); ignored != "" {
			class, why = ignored, ""
		}
		if a := s.setAside(class, withdrawn.Key, why); a != nil {
			s.sendExample(a, c, withdrawn, ran.Passed)
		}
	}
	switch {
	case o.Fault != wire.OK:
	case o.Skipped, ran.Withdrawn != nil, ran.LeftOut != "", ran.Overrun != nil && ran.Overrun.Cut, ran.Workloads != nil && ran.Workloads.Undecided > 0:
		s.stats.silent++
	}
	if o.Fault == wire.OK && ran.Known {
		s.stats.known++
	}
}

// endsAside counts the run in hand, which has ended with a failure that is not reported.
func (s *search) endsAside(class wire.Class, why string, c *candidate, o *wire.Outcome) {
	s.stats.silent++
	if a := s.setAside(class, o.Key, why); a != nil {
		s.sendExample(a, c, o, s.run.outcome.Passed)
	}
}

// setAside counts a failing run. It returns the count if the campaign wants the run as an example.
// It wants every excused run, since only it can tell whether that has the cause of a known scenario.
func (s *search) setAside(class wire.Class, key, why string) *wire.Aside {
	a, first := s.stats.aside.Of(class, key)
	if a.Runs++; !first && class != wire.Excused {
		return nil
	}
	a.Why = why
	return a
}

// sendExample sends a count at once, with the run in hand. That has failed as o says, after some known failures.
func (s *search) sendExample(a *wire.Aside, c *candidate, o *wire.Outcome, before []run.Failure) {
	a.Example = &wire.Example{Outcome: s.reported(c, o)}
	for _, f := range before {
		a.Example.Before = append(a.Example.Before, ijon.ViolationKey(f.Check, f.State))
	}
	s.sendAside(a)
}

// sendAside sends the runs that a count has got since it was last sent.
func (s *search) sendAside(a *wire.Aside) {
	if a.Runs > 0 {
		s.link.send(&wire.Message{Aside: a})
		a.Runs, a.Example = 0, nil
	}
}

// reported returns the outcome of the run in hand with all that a campaign needs to keep it.
func (s *search) reported(c *candidate, o *wire.Outcome) wire.Outcome {
	found := *o
	found.Input, found.Events, found.Hash = append([]byte(nil), c.input...), ijon.Event(), s.feedback.hash()
	if r := s.run.reader; r != nil {
		found.Played = r.Read(found.Input)
	}
	if found.Played != nil {
		cost := s.run.outcome.Cost
		found.Played.Cost = &cost
	}
	return found
}

// violation returns the outcome of a run that ends with a failure.
func violation(f *run.Failure) *wire.Outcome {
	key := ijon.ViolationKey(f.Check, f.State)
	return &wire.Outcome{Fault: wire.Violated, Key: key, Former: f.Former, Oracle: f.Check, State: f.State, Text: "violated: " + key + "\n" + f.Text + "\n"}
}
