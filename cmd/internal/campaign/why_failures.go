package campaign

import (
	"context"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
)

// A Need says which annotations a failure has needed.
type Need struct {
	Failure  string              // its name
	Check    string              // the check that has failed, or else the failure's key
	States   []string            `json:",omitempty"` // the names that its scenario waits for
	Triggers []repro.TriggerTest `json:",omitempty"` // only for nodes: how often it fails with and without each trigger
	Untested string              `json:",omitempty"` // why it is not known whether the failure needs those states
}

// triggerTestTime limits the tests of all triggers, if the search has a [Config.Time].
const triggerTestTime = 10 * time.Second

// findNeeds sets s.needs for the failures of a search that has ended.
func (s *search) findNeeds(ctx context.Context) error {
	defer s.triage.runner.Fresh()
	limited, stop := context.WithCancel(ctx)
	defer stop()
	if s.Time > 0 {
		timer := time.AfterFunc(triggerTestTime, stop)
		defer timer.Stop()
	}
	for _, f := range s.found {
		n, err := s.needOf(limited, f)
		if err != nil {
			switch {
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

// needOf returns the states that a failure waits for. If possible, it tests whether the failure needs them, or also
// happens at random moments. After an error, only n.Triggers is incomplete.
func (s *search) needOf(ctx context.Context, f *Failure) (n Need, err error) {
	n = Need{Failure: f.Name, Check: f.Key}
	if f.Oracle != "" {
		n.Check = f.Oracle
	}
	steps := f.input().Scenario
	if steps != nil {
		for _, state := range steps.States() {
			n.States = append(n.States, state.Name)
		}
		n.States = slices.Compact(slices.Sorted(slices.Values(n.States)))
	}
	if s.Unminimized || f.Unfinished || !f.Shrinks() {
		n.Untested = "it is not shrunk"
		return n, nil
	}
	if len(n.States) == 0 || s.triage.kind.Costly { // the test would take a cluster many minutes
		return n, nil
	}
	switch {
	case repro.Fatal(f.Fault):
		n.Untested = "it ends the process"
	case !s.TestTriggers:
		n.Untested = "the search ran without -why"
	default:
		n.Triggers, err = s.triage.runner.harness(s.desc).TestTriggers(ctx, steps.Clone(), f.Key)
	}
	return n, err
}

// creditNeeds advises keeping the annotations that the failures have needed.
func (w *Why) creditNeeds(needs []Need) {
	w.Needs = needs
	for i := range w.Yields {
		w.Yields[i].creditNeeds(needs)
	}
}

// creditNeeds advises keeping y's annotation if a failure has needed it. If failures only wait for it, without proof
// that they need to, the advice stays, and its reason mentions them.
func (y *Yield) creditNeeds(needs []Need) {
	var failures uint64
	var proof, remark string
	for _, n := range needs {
		if n.Check == y.Title() {
			failures++
			proof = "this check has failed"
			continue
		}
		if !slices.Contains(n.States, y.state) {
			continue
		}
		needed, why := n.needsState(y.state)
		if needed {
			failures++
			proof = why
		} else {
			remark = "; " + why
		}
	}
	if failures == 0 {
		y.Reason += remark
		return
	}
	y.Failures = max(y.Failures, failures)
	y.Advice = Keep
	y.Reason = proof
}

// needsState reports whether the failure is known to need a state that it waits for, and gives the reason.
func (n Need) needsState(state string) (needed bool, why string) {
	if n.Untested != "" {
		return false, "a failure waits for it, but may not need to"
	}
	tests := slices.DeleteFunc(slices.Clone(n.Triggers), func(t repro.TriggerTest) bool { return t.State != state })
	mayBeNeeded := func(t repro.TriggerTest) bool { return !t.Needless() }
	switch {
	case len(tests) == 0: // a cluster's triggers are not tested, but shrinking has failed to remove this one
		return true, "a shrunk failure waits for it"
	case slices.ContainsFunc(tests, repro.TriggerTest.Needed):
		return true, "a failure needs it as a trigger"
	case slices.ContainsFunc(tests, mayBeNeeded):
		return false, "a failure waits for it, but is too rare to test that"
	}
	return false, "a failure waits for it, but also comes at random moments"
}
