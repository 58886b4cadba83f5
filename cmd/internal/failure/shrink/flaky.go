package shrink

import (
	"cmp"
	"errors"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Bytes and nodes run in the process of a worker, where the same input may fail only in some runs. This file has their
// tests of a candidate. A cluster always repeats its run, and is tested with other seeds.

// These constants limit the runs of one round of removals.
const (
	ShrinkRuns      = 20000
	shrinkFatalRuns = 1000 // if each failing run ends the process
	RoughRuns       = 300  // for a quick round before the input is varied
)

const (
	baselineRuns = 200 // this many runs measure the rate of failure that a flaky input has to keep
	steadyRuns   = 20  // this many runs have to fail before a result counts as not flaky
)

// errFlaky reports that an input has passed after it had failed.
var errFlaky = errors.New("the input is flaky")

func (l *Local) RoundRuns() int {
	if repro.Fatal(l.Ending) {
		return shrinkFatalRuns
	}
	return ShrinkRuns
}

// SteadyOrFlaky makes the steady passes, in which a candidate has to fail in every run. If the failure is flaky, or
// turns out to be, it makes the flaky passes, in which a candidate has to fail about as often as the original.
func (l *Local) SteadyOrFlaky(steady, flaky func()) error {
	original := l.Best
	if !l.Flaky {
		l.Fails = l.FailsTwice
		if steady(); !errors.Is(l.Err, errFlaky) {
			return l.Err
		}
		// The long input only gave the bug many chances. Start again.
		l.Err, l.Flaky, l.Best = nil, true, original
		l.Publish(original.Input(), "")
	}

	// The baseline stays fixed, so that small losses do not add up.
	var baseline lab.Rate
	for baseline.Runs < baselineRuns && l.Err == nil {
		_, fails := l.Play(l.Best.Data)
		baseline.Add(fails)
	}
	if baseline.Hits > 0 {
		l.Fails = func(input []byte) *wire.Outcome { return l.failsAsOften(input, baseline) }
		l.MakePasses(flaky)
	}
	return l.Err
}

// Play makes one run of an input, and reports whether it has the failure.
func (l *Local) Play(input []byte) (wire.Outcome, bool) { return l.NoteRun(l.Run(l.Ctx, input, false)) }

// NoteRun counts a run that the lab has not made, keeps its error, and reports whether it has the failure.
func (l *Local) NoteRun(o wire.Outcome, err error) (_ wire.Outcome, fails bool) {
	l.Lab.Count()
	l.Err = cmp.Or(l.Err, err)
	return o, err == nil && l.Lab.Same(o)
}

// FailsTwice returns the second run of an input, or nil if the first has passed.
func (l *Local) FailsTwice(input []byte) *wire.Outcome {
	l.left--
	if _, fails := l.Play(input); !fails {
		return nil
	}
	return l.FailsAgain(input)
}

// FailsAgain returns a further run of an input that has failed. If that passes, it returns nil and sets errFlaky.
func (l *Local) FailsAgain(input []byte) *wire.Outcome {
	if o, fails := l.Play(input); fails {
		return &o
	}
	l.Err = cmp.Or(l.Err, errFlaky)
	return nil
}

// CheckSteady sets errFlaky unless the best input fails in many further runs.
func (l *Local) CheckSteady() {
	for n := 0; n < steadyRuns && l.Err == nil; n++ {
		l.FailsAgain(l.Best.Data)
	}
}

// failsAsOften returns the last failing run of an input, or nil if the input fails less often than a baseline.
func (l *Local) failsAsOften(input []byte, baseline lab.Rate) (failed *wire.Outcome) {
	var rate lab.Rate
	for {
		l.left--
		o, fails := l.Play(input)
		if rate.Add(fails); fails {
			failed = &o
		}
		switch keeps, decided := rate.Keeps(baseline); {
		case l.Err != nil, decided && !keeps:
			return nil
		case decided:
			return failed
		}
	}
}
