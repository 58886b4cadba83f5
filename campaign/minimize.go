package campaign

import (
	"bytes"
	"context"
	"errors"
	"runtime"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/simulator/abi"
)

const (
	minimizeRuns   = 20000 // at most, to minimize an input, and again if that has halved it
	minimizeDeaths = 1000  // the same, if failing runs end the process
	minimizeLong   = 100   // the same, if a run takes a second: its layout bounds it
)

// Minimize looks for a smaller input that fails with the key of f, and with a text that
// counts, unless counts is nil. If the failure is flaky, each candidate runs several times,
// so many that an equally flaky candidate is missed once in twenty times. It reports each
// smaller size to shrunk. When ctx ends, Minimize returns its error and the smallest input
// so far.
func Minimize(ctx context.Context, r *Runner, f *Failure, d *wire.Description, counts func(text string) bool, shrunk func(size int)) ([]byte, error) {
	if !f.Shrinks() {
		return f.Input, nil
	}
	m := &minimizing{Failure: f, desc: d, counts: counts, shrunk: shrunk, runs: minimizeRuns, tries: triesFor(f.Hits, f.Runs)}
	if deadly(f.Fault) {
		m.runs = minimizeDeaths
	}
	if d.Most == 0 {
		return m.with(ctx, r)
	}
	m.runs = minimizeLong
	hasty := r.hasty()
	defer hasty.Fresh()
	smaller, err := m.with(ctx, hasty)
	if err != nil || m.fails(ctx, r, smaller) || m.stopped != nil {
		return smaller, errors.Join(err, m.stopped)
	}
	return m.with(ctx, r) // it would have recovered
}

// A minimizing is what is known while an input is made smaller.
type minimizing struct {
	*Failure
	desc        *wire.Description
	counts      func(text string) bool
	shrunk      func(size int)
	runs, tries int
	stopped     error
}

func (m *minimizing) with(ctx context.Context, r *Runner) ([]byte, error) {
	if m.desc.Most > 0 && m.tries == 1 {
		return m.ahead(ctx, r)
	}
	smaller := m.Input
	for {
		before, left := len(smaller), m.runs/m.tries
		smaller = fuzz.Minimize(smaller, m.desc.Declared(), left, func(input []byte) bool {
			left--
			return m.fails(ctx, r, input)
		})
		if left > 0 || 2*len(smaller) > before || m.stopped != nil {
			return smaller, m.stopped
		}
	}
}

// ahead is for long runs. While a candidate runs, so do the ones that come next if it passes,
// as most do.
func (m *minimizing) ahead(ctx context.Context, r *Runner) (smaller []byte, err error) {
	known := map[string]bool{} // whether a candidate fails
	for {
		var next [][]byte
		smaller = fuzz.Minimize(m.Input, m.desc.Declared(), m.runs, func(input []byte) bool {
			fails, there := known[string(input)]
			if !there && len(next) < runtime.GOMAXPROCS(0) {
				next = append(next, bytes.Clone(input))
				known[string(input)] = false
			}
			return fails
		})
		if len(next) == 0 {
			return smaller, nil
		}
		for o, err := range r.Each(ctx, slices.Values(next), false) {
			if err != nil {
				return smaller, err
			}
			if next = next[1:]; m.same(o) {
				known[string(o.Input)] = true
				m.Text = o.Text
				m.shrunk(busy(o.Input, m.desc))
				break
			}
		}
		for _, input := range next { // those that did not get to their end
			delete(known, string(input))
		}
	}
}

// same reports whether a run has the failure. What is sought may be one of several that have
// the same key.
func (m *minimizing) same(o wire.Outcome) bool {
	return o.FailsWith(m.Key) && (m.counts == nil || m.counts(o.Text))
}

func (m *minimizing) fails(ctx context.Context, r *Runner, input []byte) bool {
	for i := 0; i < m.tries && m.stopped == nil; i++ {
		o, err := r.Run(ctx, input, false)
		if err != nil {
			m.stopped = err
			return false
		}
		if m.same(o) {
			m.Text = o.Text
			m.shrunk(busy(input, m.desc))
			return true
		}
	}
	return false
}

// hasty is a runner in which a cluster gets little time to recover. A run that fails takes
// several times less then, and mostly would not have recovered anyway.
func (r *Runner) hasty() *Runner {
	t := r.target
	t.Env = append(slices.Clone(t.Env), abi.EnvRecovery+"=4s")
	return NewRunner(t, r.Timeout)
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
