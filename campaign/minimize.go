package campaign

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/simulator/abi"
)

const (
	minimizeRuns   = 20000 // at most, to minimize an input, and again if that has halved it
	minimizeDeaths = 1000  // the same, if failing runs end the process
	minimizeLong   = 100   // the same, if a run takes a second: its layout bounds it
)

// Minimize looks for a smaller input that fails as f does ([Failure.Same]), and with a text that
// counts, unless counts is nil. It sets the text of f to that of the result. If the failure is
// flaky, each candidate runs several times, so many that an equally flaky candidate is missed once
// in twenty times. It reports each smaller size to shrunk. When ctx ends, Minimize returns its
// error and the smallest input so far.
func Minimize(ctx context.Context, r *Runner, f *Failure, d *wire.Description, counts func(text string) bool, shrunk func(size int)) ([]byte, error) {
	if !f.Shrinks() {
		return f.Input, nil
	}
	m := &minimizing{
		failure: f, desc: d, runner: r, same: f.counting(counts), shrunk: shrunk,
		runs: minimizeRuns, tries: triesFor(f.Hits, f.Runs), best: f.Input, size: busy(f.Input, d),
	}
	var err error
	switch s := written(f.Input, d); {
	case s != nil:
		err = m.steps(ctx, s)
	case d.Most > 0:
		m.runs = minimizeLong
		err = m.cluster(ctx)
	case deadly(f.Fault):
		m.runs = minimizeDeaths
		fallthrough
	default:
		err = m.with(ctx, r, m.keep)
	}
	return m.best, err
}

// counting is Same for those failures whose text counts. What is sought may be one of several
// that are alike.
func (f *Failure) counting(counts func(text string) bool) func(wire.Outcome) bool {
	same := f.Same()
	return func(o wire.Outcome) bool { return same(o) && (counts == nil || counts(o.Text)) }
}

// A minimizing is what is known while an input is made smaller.
type minimizing struct {
	failure     *Failure
	desc        *wire.Description
	runner      *Runner
	same        func(wire.Outcome) bool
	shrunk      func(size int)
	runs, tries int

	best []byte // it has failed in runner
	size int    // the least that was reported
}

// An accept function gets each candidate that fails. Its error ends the search for more.
type accept func(wire.Outcome) error

// keep makes the input of a failing run the best.
func (m *minimizing) keep(o wire.Outcome) error {
	m.best, m.failure.Text = bytes.Clone(o.Input), o.Text
	m.report(o.Input)
	return nil
}

func (m *minimizing) report(input []byte) {
	if n := busy(input, m.desc); n < m.size {
		m.size = n
		m.shrunk(n)
	}
}

// steps shrinks a scenario.
func (m *minimizing) steps(ctx context.Context, s *scenario.Scenario) error {
	s, text, err := shrinkScenario(ctx, m.runner, s, func(o wire.Outcome) bool {
		fails := m.same(o)
		if fails && scenario.Is(o.Input) {
			m.report(o.Input)
		}
		return fails
	})
	m.best, m.failure.Text = s.Format(), cmp.Or(text, m.failure.Text)
	return err
}

// errRecovers is a candidate that only fails in a hasty runner.
var errRecovers = errors.New("the cluster would have recovered")

// cluster shrinks a schedule of faults, in a hasty runner as long as that tells the truth. Each
// time the schedule has halved, and at the end, it has to fail with the full time to recover.
// If it does not, shrinking goes on from the last one that did.
func (m *minimizing) cluster(ctx context.Context) error {
	hasty := m.runner.hasty()
	defer hasty.Fresh()
	calm, err := hasty.Run(ctx, prefix(m.best, 0, m.desc), false)
	if err != nil {
		return err
	}
	if calm.Fault == wire.OK {
		if err := m.hastily(ctx, hasty); !errors.Is(err, errRecovers) {
			return err
		}
	}
	return m.with(ctx, m.runner, m.keep)
}

func (m *minimizing) hastily(ctx context.Context, hasty *Runner) error {
	last := m.best
	verify := func() error {
		if bytes.Equal(last, m.best) {
			return nil
		}
		o, fails, err := m.fails(ctx, m.runner, last)
		if !fails {
			return cmp.Or(err, errRecovers)
		}
		return m.keep(o)
	}
	err := m.with(ctx, hasty, func(o wire.Outcome) error {
		if last = bytes.Clone(o.Input); 2*busy(last, m.desc) > m.size {
			return nil
		}
		return verify()
	})
	if err != nil {
		return err
	}
	return verify()
}

// with tries smaller and smaller inputs in r.
func (m *minimizing) with(ctx context.Context, r *Runner, take accept) (err error) {
	if m.desc.Most > 0 && m.tries == 1 {
		return m.ahead(ctx, r, take)
	}
	smaller := m.best
	for {
		before, left := len(smaller), m.runs/m.tries
		smaller = fuzz.Minimize(smaller, m.desc.Declared(), left, func(input []byte) (fails bool) {
			if left--; err != nil {
				return false
			}
			var o wire.Outcome
			if o, fails, err = m.fails(ctx, r, input); fails {
				err = take(o)
			}
			return fails
		})
		if left > 0 || 2*len(smaller) > before || err != nil {
			return err
		}
	}
}

// ahead is for long runs. While a candidate runs, so do the ones that come next if it passes,
// as most do.
func (m *minimizing) ahead(ctx context.Context, r *Runner, take accept) error {
	first, latest := m.best, m.best
	known := map[string]bool{} // whether a candidate fails
	for {
		var next [][]byte
		fuzz.Minimize(first, m.desc.Declared(), m.runs, func(input []byte) bool {
			fails, there := known[string(input)]
			if !there && len(next) < laneCount() {
				next = append(next, bytes.Clone(input))
				known[string(input)] = false
			}
			return fails
		})
		if len(next) == 0 {
			return nil
		}
		var failing *wire.Outcome
		for o, err := range r.eachLike(ctx, latest, m.desc, slices.Values(next)) {
			if err != nil {
				return err
			}
			if next = next[1:]; m.same(o) {
				failing = &o
				break
			}
		}
		for _, input := range next { // those that did not get to their end
			delete(known, string(input))
		}
		if failing != nil {
			known[string(failing.Input)], latest = true, failing.Input
			if err := take(*failing); err != nil {
				return err
			}
		}
	}
}

// fails runs an input until it has the failure, or has had its tries.
func (m *minimizing) fails(ctx context.Context, r *Runner, input []byte) (o wire.Outcome, fails bool, err error) {
	for range m.tries {
		if o, err = r.Run(ctx, input, false); err != nil || m.same(o) {
			return o, err == nil, err
		}
	}
	return o, false, nil
}

// hasty is a runner in which a cluster gets little time to recover. A run that fails takes
// several times less then, and mostly would not have recovered anyway.
func (r *Runner) hasty() *Runner {
	t := r.target
	t.Env = append(slices.Clone(t.Env), abi.EnvRecovery+"=4s")
	hasty := NewRunner(t, r.Timeout)
	hasty.Note = r.note
	return hasty
}

// triesFor returns the least n with (1-hits/runs)^n below 1/20.
func triesFor(hits, runs int) int {
	miss, n := 1.0, 0
	for miss >= 0.05 {
		miss *= 1 - float64(hits)/float64(runs)
		n++
	}
	return n
}
