package shrink

import (
	"cmp"
	"errors"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Bytes and nodes run in the process of a worker, where the same input may fail only in some runs. This file has their
// tests of a candidate. A cluster always repeats its run, and is tested with other seeds; see cluster_trial.go.

// These constants limit the runs of one round of removals.
const (
	shrinkRuns      = 20000
	shrinkFatalRuns = 1000 // if each failing run ends the process
	roughRuns       = 300  // for a quick round before the input is varied
)

const (
	baselineRuns = 200 // this many runs measure the rate of failure that a flaky input has to keep
	steadyRuns   = 20  // this many runs have to fail before a result counts as not flaky
)

// errFlaky reports that an input has passed after it had failed.
var errFlaky = errors.New("the input is flaky")

func (l *loop) roundRuns() int {
	if repro.Fatal(l.Ending) {
		return shrinkFatalRuns
	}
	return shrinkRuns
}

// steadyOrFlaky makes the steady passes, in which a candidate has to fail in every run. If the failure is flaky, or
// turns out to be, it makes the flaky passes, in which a candidate has to fail about as often as the original.
func (l *loop) steadyOrFlaky(steady, flaky func()) error {
	original := l.best
	if !l.Flaky {
		l.fails = l.failsTwice
		if steady(); !errors.Is(l.err, errFlaky) {
			return l.err
		}
		// The long input only gave the bug many chances. Start again.
		l.err, l.Flaky, l.best = nil, true, original
		l.publish(original.input(), "")
	}

	// The baseline stays fixed, so that small losses do not add up.
	var baseline lab.Rate
	for baseline.Runs < baselineRuns && l.err == nil {
		_, fails := l.play(l.best.data)
		baseline.Add(fails)
	}
	if baseline.Hits > 0 {
		l.fails = func(input []byte) *wire.Outcome { return l.failsAsOften(input, baseline) }
		l.run(flaky)
	}
	return l.err
}

// play makes one run of an input, and reports whether it has the failure.
func (l *loop) play(input []byte) (wire.Outcome, bool) { return l.note(l.Run(l.ctx, input, false)) }

// note counts a run that the lab has not made, keeps its error, and reports whether it has the failure.
func (l *loop) note(o wire.Outcome, err error) (_ wire.Outcome, fails bool) {
	l.lab.Count()
	l.err = cmp.Or(l.err, err)
	return o, err == nil && l.lab.Same(o)
}

// failsTwice returns the second run of an input, or nil if the first has passed.
func (l *loop) failsTwice(input []byte) *wire.Outcome {
	l.left--
	if _, fails := l.play(input); !fails {
		return nil
	}
	return l.failsAgain(input)
}

// failsAgain returns a further run of an input that has failed. If that passes, it returns nil and sets errFlaky.
func (l *loop) failsAgain(input []byte) *wire.Outcome {
	if o, fails := l.play(input); fails {
		return &o
	}
	l.err = cmp.Or(l.err, errFlaky)
	return nil
}

// checkSteady sets errFlaky unless the best input fails in many further runs.
func (l *loop) checkSteady() {
	for n := 0; n < steadyRuns && l.err == nil; n++ {
		l.failsAgain(l.best.data)
	}
}

// failsAsOften returns the last failing run of an input, or nil if the input fails less often than a baseline.
func (l *loop) failsAsOften(input []byte, baseline lab.Rate) (failed *wire.Outcome) {
	var rate lab.Rate
	for {
		l.left--
		o, fails := l.play(input)
		if rate.Add(fails); fails {
			failed = &o
		}
		switch keeps, decided := rate.Keeps(baseline); {
		case l.err != nil, decided && !keeps:
			return nil
		case decided:
			return failed
		}
	}
}
