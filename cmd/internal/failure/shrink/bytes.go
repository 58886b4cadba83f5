package shrink

import (
	"bytes"
	"context"
	"errors"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/delta"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// These constants limit the runs of one round of shrinking. A round that halves the input earns another round.
const (
	shrinkRuns      = 20000
	shrinkFatalRuns = 1000 // if each failing run ends the process
	roughRuns       = 300  // for a quick round before the events are varied
)

const (
	baselineRuns = 200 // this many runs measure the rate of failure that a flaky input has to keep
	steadyRuns   = 20  // this many runs have to fail before a result counts as not flaky
)

// errFlaky reports that an input has passed after it had failed.
var errFlaky = errors.New("the input is flaky")

// A byteShrinker shrinks a byte input.
type byteShrinker struct {
	*minimizer
	left   int          // the runs that are left in this round
	failed wire.Outcome // the last run that has failed
}

// bytes looks for a smaller byte input that fails about as often.
func (m *minimizer) bytes(ctx context.Context) error {
	m.lab.Doing = "leaving out parts"
	s := &byteShrinker{minimizer: m}
	runs := m.byteRuns()
	original := m.best
	if !m.Flaky {
		if err := s.steady(ctx, runs); !errors.Is(err, errFlaky) {
			return err
		}
		// The bug is flaky after all, and the long input only gave it many chances. Start again.
		m.publish(original)
	}
	accepts, err := s.failsAsOften(ctx)
	if accepts == nil {
		return err
	}
	return s.shrink(runs, accepts)
}

func (m *minimizer) byteRuns() int {
	if repro.Fatal(m.Fault) {
		return shrinkFatalRuns
	}
	return shrinkRuns
}

// steady shrinks an input that has failed in every run. It returns errFlaky if a smaller input does not.
func (s *byteShrinker) steady(ctx context.Context, runs int) error {
	accepts := s.failsTwice(ctx)
	if canVary(s.Declared()) && !repro.Fatal(s.Fault) {
		if err := s.shrink(roughRuns, accepts); err != nil {
			return err
		}
		if err := s.vary(ctx, runs); err != nil {
			return err
		}
	}
	if err := s.shrink(runs, accepts); err != nil {
		return err
	}
	return s.failsAgain(ctx, s.best.Data, steadyRuns)
}

// failsTwice returns a function that reports whether an input fails. Its error is errFlaky if a second run passes.
func (s *byteShrinker) failsTwice(ctx context.Context) func(input []byte) (bool, error) {
	return func(input []byte) (bool, error) {
		s.left--
		if fails, err := s.fails(ctx, input); !fails {
			return false, err
		}
		return true, s.failsAgain(ctx, input, 1)
	}
}

// failsAgain returns errFlaky unless n runs of an input fail.
func (s *byteShrinker) failsAgain(ctx context.Context, input []byte, n int) error {
	for range n {
		fails, err := s.fails(ctx, input)
		if err != nil {
			return err
		}
		if !fails {
			return errFlaky
		}
	}
	return nil
}

// failsAsOften returns a function that reports whether a candidate fails about as often as the input that is now the
// best. That baseline stays fixed, so that small losses do not add up. The function is nil if the input never fails.
func (s *byteShrinker) failsAsOften(ctx context.Context) (func(input []byte) (bool, error), error) {
	var baseline lab.Rate
	for range baselineRuns {
		fails, err := s.fails(ctx, s.best.Data)
		if err != nil {
			return nil, err
		}
		baseline.Add(fails)
	}
	if baseline.Hits == 0 {
		return nil, nil
	}
	return func(input []byte) (bool, error) {
		var rate lab.Rate
		for {
			s.left--
			fails, err := s.fails(ctx, input)
			rate.Add(fails)
			if keeps, decided := rate.Keeps(baseline); decided || err != nil {
				return keeps, err
			}
		}
	}, nil
}

// shrink tries ever smaller inputs, and publishes each input for which accepts returns true. The function accepts
// has to subtract its runs from s.left.
func (s *byteShrinker) shrink(runs int, accepts func(input []byte) (bool, error)) (err error) {
	for {
		before := len(s.best.Data)
		s.left = runs
		delta.Minimize(s.best.Data, s.Declared(), runs, func(input []byte) (accepted bool) {
			if err != nil || s.left <= 0 {
				return false
			}
			accepted, err = accepts(input)
			if !accepted || err != nil {
				return false
			}
			s.keep(input)
			return true
		})
		isHalved := 2*len(s.best.Data) <= before
		if err != nil || s.left > 0 || !isHalved {
			return err
		}
	}
}

// keep publishes the input of the last run that has failed.
func (s *byteShrinker) keep(input []byte) {
	s.credit(s.status.Size - s.Size(repro.Input{Data: input}))
	s.publish(Result{Input: repro.Input{Data: bytes.Clone(input)}, Text: s.failed.Text})
}

// fails reports whether one run of an input has the failure.
func (s *byteShrinker) fails(ctx context.Context, input []byte) (bool, error) {
	o, err := s.Run(ctx, input, false)
	s.lab.Count()
	if err != nil || !s.lab.Same(o) {
		return false, err
	}
	s.failed = o
	return true, nil
}
