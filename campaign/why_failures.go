package campaign

import (
	"context"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/repro"
)

// A Need says which annotations a failure has needed.
type Need struct {
	Failure  string              // its name
	Check    string              // that has failed, or else the failure's key
	States   []string            `json:",omitempty"` // the names that its scenario waits for
	Triggers []repro.TriggerTest `json:",omitempty"` // of nodes
	Untested string              `json:",omitempty"` // why it is not known whether the failure needs those states
}

// triggerTestTime limits the tests of all triggers, if the search has a [Config.Time].
const triggerTestTime = 10 * time.Second

// findNeeds examines the failures of a search that has ended.
func (s *search) findNeeds(ctx context.Context) (err error) {
	defer s.triage.runner.Fresh()
	limited, stop := context.WithCancel(ctx)
	defer stop()
	if s.Time > 0 {
		defer time.AfterFunc(triggerTestTime, stop).Stop()
	}
	for _, f := range s.found {
		n := Need{Failure: f.Name, Check: f.Key}
		if f.Oracle != "" {
			n.Check = f.Oracle
		}
		steps := repro.ScenarioOf(f.Input, s.desc)
		if steps != nil {
			for _, state := range steps.States() {
				n.States = append(n.States, state.Name)
			}
			n.States = slices.Compact(slices.Sorted(slices.Values(n.States)))
		}
		switch {
		case s.Unminimized || f.Unfinished || !f.Shrinks():
			n.Untested = "it is not shrunk"
		case len(n.States) == 0:
		case !s.desc.IsNodes(): // the experiment would take a cluster many minutes
		case repro.Fatal(f.Fault):
			n.Untested = "it ends the process"
		case !s.TestTriggers:
			n.Untested = "the search ran without -why"
		default:
			n.Triggers, err = s.triage.runner.harness(s.desc).TestTriggers(limited, steps, f.Key)
			switch {
			case err == nil:
			case ctx.Err() != nil:
				n.Untested = "the search was interrupted"
			case limited.Err() != nil:
				n.Untested = "the time was up"
			default:
				return err
			}
		}
		s.needs = append(s.needs, n)
	}
	return nil
}

// creditNeeds advises keeping the annotations that the failures have needed.
func (w *Why) creditNeeds(needs []Need) {
	w.Needs = needs
	for i := range w.Yields {
		w.Yields[i].creditNeeds(needs)
	}
}

func (y *Yield) creditNeeds(needs []Need) {
	var failures uint64
	var proof, doubt string
	for _, n := range needs {
		tests := slices.DeleteFunc(slices.Clone(n.Triggers), func(t repro.TriggerTest) bool { return t.State != y.state })
		switch {
		case n.Check == y.Title():
			failures++
			proof = "this check has failed"
		case !slices.Contains(n.States, y.state):
		case n.Untested != "":
			doubt = "; a failure waits for it, but may not need to"
		case len(tests) == 0:
			failures++
			proof = "a shrunk failure waits for it"
		case slices.ContainsFunc(tests, repro.TriggerTest.Needed):
			failures++
			proof = "a failure needs it as a trigger"
		case len(slices.DeleteFunc(tests, repro.TriggerTest.Needless)) == 0:
			doubt = "; a failure waits for it, but also comes at random moments"
		default:
			doubt = "; a failure waits for it, but is too rare to test that"
		}
	}
	if failures == 0 {
		y.Reason += doubt
		return
	}
	y.Failures = max(y.Failures, failures)
	y.Advice = Keep
	y.Reason = proof
}
