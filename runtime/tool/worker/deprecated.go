package worker

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// legacy gives the functions of this file the request and outcome of the run in progress.
// Nothing else reads it.
var legacy = struct {
	*runner
	steerer Steerer
}{runner: new(runner)}

// A steered is the search of a library that takes turns with a [Steerer].
type steered struct {
	*search
	Steerer
}

// withSteerer returns the driver for a search, which is that search unless [Steer] has been called.
func withSteerer(s *search) driver {
	steerer, call := legacy.steerer, s.run.call
	if steerer == nil {
		return s
	}
	s.run.call = func(t *testing.T, input []byte) {
		if s.run.request.Drawn {
			defer s.run.takePlayed(steerer)
		}
		call(t, input)
	}
	return steered{s, steerer}
}

func (s steered) choose() *attempt {
	kept := s.store.offer(s.Adopt)
	for _, f := range s.run.outcome.Finds {
		kept = append(kept, f.Input)
	}
	for _, input := range kept {
		s.pool.keep(&entry{Parent: mutate.Parent{Data: input}}, newState)
	}
	c := &s.now
	s.run.request.Drawn = !s.over(&c.attempt) && !c.again && len(s.store.unread) == 0 && s.Due()
	if !s.run.request.Drawn {
		return s.search.choose()
	}
	c.begin()
	c.input, s.arms.length = c.input[:0], -1
	s.notes.begin()
	s.notes.ancestry.from(0, anyReason)
	s.account.beginLap(s.arms.parts[s.arms.now].name)
	return &c.attempt
}

func (s steered) describe(r *wire.Stats) {
	s.search.describe(r)
	s.Describe(r)
}

func (r *runner) takePlayed(s Steerer) {
	var ways []Way
	r.outcome.Input, ways = s.Played()
	for _, w := range ways {
		r.outcome.Finds = append(r.outcome.Finds, run.Find{For: w.State, Input: w.Input})
	}
}

// Census reports whether the run in progress is to record each state that it visits.
//
// Deprecated: Package cluster no longer needs it.
func Census() bool { return legacy.request.Census }

// Shortcut returns how the run in progress may use snapshots, or nil if it may not.
//
// Deprecated: Package cluster no longer needs it.
func Shortcut() *wire.Shortcut { return legacy.request.Shortcut }

// Report adds to the outcome of the run in progress.
//
// Deprecated: Package cluster no longer needs it.
func Report(p *wire.Played) { legacy.outcome.Played = p }

// Stop returns where the run in progress is to wait for a debugger, or nil.
//
// Deprecated: Package cluster no longer needs it.
func Stop() *wire.Stop { return legacy.request.Stop }

// Stopped tells the campaign that it does.
//
// Deprecated: Package cluster no longer needs it.
func Stopped(s wire.Stopped) { legacy.request.Stopped(s) }

// Alive restarts the timeout of the run in progress. An input that is not nil is now that of the run.
//
// Deprecated: Package cluster no longer needs it.
func Alive(input []byte) { legacy.shared.Beat(input) }

// Steer makes a steerer part of the search. Call it before [Hook].
//
// Deprecated: Package cluster no longer needs it.
func Steer(s Steerer) { legacy.steerer = s }

// A Steerer is a search of the target's own, for [Steer]. It takes turns with the engine.
type Steerer interface {
	// Due reports whether the next run is the steerer's. That run ignores its input.
	Due() bool
	// Played returns the input of the steerer's last run, and the prefixes that are worth keeping.
	Played() (input []byte, ways []Way)
	// Adopt offers an entry of the corpus. If it reports true, the entry is not run.
	Adopt(input []byte) bool
	// Describe adds to a report.
	Describe(*wire.Stats)
}

// A Way is an input that leads to a state.
type Way struct {
	State string
	Input []byte
}
