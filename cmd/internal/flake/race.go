package flake

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A move is an experiment on the strides of a run, as _std/runtime/sim_move.go defines them.
type move struct {
	listFrom time.Duration // the time from which the report lists strides
	listRoom int           // how many it lists
	delayed  int           // the stride that is moved
	length   time.Duration // how long its goroutine is delayed
	before   int           // the stride before which it runs; 0 is the end of the hold
	varied   int           // the stride at which the clock skips, and the world's Fork takes place
	skip     time.Duration // the time that the clock skips
}

func (m move) String() string {
	return fmt.Sprintf("%d.%d.%d.%d.%d.%d.%d", m.listFrom, m.listRoom, m.delayed, m.length, m.before, m.varied, m.skip)
}

const (
	raceRuns    = 600
	raceTime    = 5 * time.Second // of CPU
	mostStrides = 1 << 15         // that a run lists

	// An order that does not matter wins so many futures, and loses none, once in a thousand times.
	winsNeeded  = 10
	mostFutures = 48
)

// A duel looks for the statements that decide a failing run. After an error, or when its budget
// is used up, runs neither pass nor fail, so nothing more is confirmed.
type duel struct {
	*reduction
	ctx     context.Context
	err     error
	strides []*Turn // those of the failing run
}

// name sets the Race and the ChosenAt of a flake, if experiments confirm them.
func (d *duel) name(f *Flake) {
	r := d.failing
	focus := f.focus(r)
	lead := r.Simulated / time.Duration(1+2*(r.Points+r.Turns)/mostStrides) // about half of the list
	listed := d.play(move{listFrom: max(focus-lead, 0), listRoom: mostStrides}, nil)
	if !d.failed(listed) || len(listed.strides) == 0 {
		return
	}
	d.strides = listed.strides
	if f.Choice != "" && f.Choice != Schedule {
		f.ChosenAt = d.chooser(d.passing.World.Fork)
	}
	if f.Choice != MapOrder && f.Choice != Random {
		f.Race = d.race(focus, f.Late())
	}
	if f.Kind == Racy && f.Race != nil {
		f.Choice = cmp.Or(f.Choice, Schedule)
	}
}

// focus returns the time around which a run is probably decided.
func (f *Flake) focus(r *Run) time.Duration {
	switch {
	case len(f.Needed) > 0:
		last := f.Needed[len(f.Needed)-1]
		return min(last.At+last.For, r.Simulated)
	case f.Split != nil && f.Split.One != nil:
		return f.Split.One.At
	case len(r.errors) > 0:
		return r.errors[0].at
	}
	return r.Simulated
}

// play repeats the failing run with a move, and with a fork unless that is nil.
func (d *duel) play(m move, fork *Fork) *Run {
	if d.err != nil || !d.more() {
		return new(Run)
	}
	w := d.failing.World
	w.move, w.Fork, w.Keep = m, fork, new(d.failing.numbers())
	r, err := d.run(d.ctx, w)
	d.err = err
	return cmp.Or(r, new(Run))
}

func (d *duel) failed(r *Run) bool { return r.fails(d.failing.Failure) }

// passed reports whether a run has ended in order, with no failure but those of other subtests.
func (d *duel) passed(r *Run) bool {
	own := func(f Failure) bool {
		return f.Test == d.failing.Failure.Test || !slices.ContainsFunc(d.failing.all, f.Same)
	}
	return r.Outcome == Pass || r.Outcome == Fail && !slices.ContainsFunc(r.all, own)
}

// where returns the user's statement to which a stride belongs, or the zero Frame.
func (d *duel) where(s *Turn) Frame { return d.test.Binary.yours(s.Stack) }

// lastOf returns the index of a stride that has a property which the next one lacks. It takes for
// granted that the first has it.
func lastOf(strides []*Turn, has func(*Turn) bool) int {
	return sort.Search(len(strides)-1, func(i int) bool { return !has(strides[i+1]) })
}

// chooser returns the statement whose draw decides: the test passes if a fork comes just before
// it, and fails if it comes just after.
func (d *duel) chooser(fork *Fork) Frame {
	passes := func(s *Turn) bool { return d.passed(d.play(move{varied: s.Number}, fork)) }
	s := d.strides[lastOf(d.strides, passes)]
	if !passes(s) || !d.failed(d.play(move{varied: s.Number + 1}, fork)) {
		return Frame{}
	}
	return d.where(s)
}

// race returns two statements in the order that fails, or nil. The first is the last one at which
// holding its goroutine saves the test.
func (d *duel) race(focus, late time.Duration) []Frame {
	// A short hold stays within the test's timeouts, and a long one outlasts the delays of the run.
	lengths := []time.Duration{late/8 + 50*time.Microsecond, late + DefaultMaxDelay}
	tried := map[move]bool{}
	for _, s := range d.candidates(focus) {
		for _, length := range lengths {
			hold := func(s *Turn) move { return move{delayed: s.Number, length: length} }
			saves := func(s *Turn) bool { return d.passed(d.play(hold(s), nil)) }
			if tried[hold(s)] || !saves(s) {
				continue
			}
			later := slices.DeleteFunc(slices.Clone(d.strides), func(t *Turn) bool { return t.Goroutine != s.Goroutine || t.Number < s.Number })
			last := lastOf(later, saves)
			if first := later[last]; !tried[hold(first)] && d.where(first).Pos != "" {
				if second := d.rival(first, hold(first)); second.Pos != "" {
					return []Frame{d.where(first), second}
				}
			}
			for _, t := range later[:last+1] {
				tried[hold(t)] = true
			}
		}
	}
	return nil
}

// candidates returns strides of the user's code, the nearest to a time first. It takes few for each
// statement of a goroutine, so that a busy one does not use up the budget.
func (d *duel) candidates(focus time.Duration) []*Turn {
	var rounds [4][]*Turn
	seen := map[[2]string]int{}
	nearer := ordered.By(func(a *Turn) time.Duration { return (a.At - focus).Abs() })
	for _, s := range slices.SortedStableFunc(slices.Values(d.strides), nearer) {
		pos := d.where(s).Pos
		if key := [2]string{s.Goroutine, pos}; pos != "" && seen[key] < len(rounds) {
			rounds[seen[key]] = append(rounds[seen[key]], s)
			seen[key]++
		}
	}
	return slices.Concat(rounds[:]...)
}

// rival returns the statement for which a delayed stride has to wait, or the zero Frame.
func (d *duel) rival(first *Turn, m move) Frame {
	listing := m
	listing.listFrom, listing.listRoom = first.At, mostStrides
	during := slices.DeleteFunc(d.play(listing, nil).strides, func(s *Turn) bool { return s.Number <= first.Number })
	end := slices.IndexFunc(during, func(s *Turn) bool { return s.Goroutine == first.Goroutine })
	if end < 0 {
		end = len(during) - 1
	}
	if end <= 0 {
		return Frame{}
	}
	i := lastOf(during[:end], func(s *Turn) bool {
		m.before = s.Number
		return !d.passed(d.play(m, nil))
	})
	second := during[i]
	if d.where(second).Pos == "" || !d.decides(m, second.Number, during[i+1].At-second.At) {
		return Frame{}
	}
	return d.where(second)
}

// decides reports whether the test fails with the delayed stride just before its rival, and passes with it just
// after. That also makes the stride later by a gap, and may change what is drawn. Controls rule out both.
func (d *duel) decides(m move, rival int, gap time.Duration) bool {
	order := func(before int, skip time.Duration, fork *Fork) *Run {
		m.before, m.varied, m.skip = before, rival, skip
		return d.play(m, fork)
	}
	if !d.failed(order(rival, 0, nil)) || !d.passed(order(rival+1, 0, nil)) || !d.failed(order(rival, gap, nil)) {
		return false
	}
	wins := 0
	for n := 0; n < mostFutures && wins < winsNeeded; n++ {
		// One order may take a few more turns. The growing skip keeps their time from deciding.
		fork, skip := &Fork{Turn: 1, Seed: uint64(n)}, time.Duration(2*n)*time.Microsecond
		ahead, behind := order(rival, skip, fork), order(rival+1, skip, fork)
		switch {
		case d.failed(ahead) && d.passed(behind):
			wins++
		case d.failed(behind) && !d.failed(ahead):
			return false
		}
	}
	return wins == winsNeeded
}
