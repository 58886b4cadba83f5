package campaign

import (
	"context"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// triggerTestTime limits the tests of all triggers, if the search has a [Config.Time].
const triggerTestTime = 10 * time.Second

// findNeeds sets s.needs for the failures of a search that has ended.
func (s *search) findNeeds(ctx context.Context) error {
	defer s.triage.Runner.Fresh()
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
func (s *search) needOf(ctx context.Context, f *folder.Failure) (n advice.Need, err error) {
	n = advice.Need{Failure: f.Name, Check: f.Key}
	if f.Check != "" {
		n.Check = f.Check
	}
	steps := f.ParsedInput().Scenario
	if steps != nil {
		for _, state := range steps.States() {
			n.States = append(n.States, state.Name)
		}
		n.States = ordered.Distinct(n.States)
	}
	if s.Unminimized || f.Unfinished || !f.Shrinks() {
		n.Untested = "it is not shrunk"
		return n, nil
	}
	const testRuns = 1000
	if len(n.States) == 0 || !s.triage.Engine.Budget().Affords(testRuns) {
		return n, nil
	}
	switch {
	case repro.Fatal(f.Ending):
		n.Untested = "it ends the process"
	case !s.TestTriggers:
		n.Untested = "the search ran without -why"
	default:
		n.Triggers, err = s.triage.Runner.Harness(s.desc).TestTriggers(ctx, steps.Clone(), f.Key)
	}
	return n, err
}
