package campaign

import (
	"context"
	"iter"
	"slices"

	"github.com/ijongo/ijongo/internal/replay"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Chances says how likely a failure has become after each event of its schedule: how many of
// runs random schedules that begin in the same way fail with the same key. The first number is
// that before the first event. An event between two with about the same number has that of
// the earlier one, and no run is spent on it.
//
// For a scenario the events are its steps, and the other runs differ in the seeds of later ones.
func Chances(ctx context.Context, r *Runner, input []byte, d *wire.Description, key string, runs int) ([]int, error) {
	c := &chances{r, input, d, key, runs, make([]int, size(input, d)+1), written(input, d)}
	if c.scenario != nil {
		c.of = make([]int, len(c.scenario.Steps)+1)
	}
	last := len(c.of) - 1
	for _, n := range []int{0, last} {
		if err := c.try(ctx, n); err != nil {
			return nil, err
		}
	}
	return c.of, c.between(ctx, 0, last)
}

type chances struct {
	*Runner
	input []byte
	*wire.Description
	key  string
	runs int
	of   []int

	scenario *scenario.Scenario // if the input is one
}

// between fills in what is between two events that have been tried.
func (c *chances) between(ctx context.Context, from, to int) error {
	if to-from < 2 {
		return nil
	}
	if diff := c.of[to] - c.of[from]; 10*max(diff, -diff) <= c.runs {
		for n := from + 1; n < to; n++ {
			c.of[n] = c.of[from]
		}
		return nil
	}
	middle := (from + to) / 2
	if err := c.try(ctx, middle); err != nil {
		return err
	}
	if err := c.between(ctx, from, middle); err != nil {
		return err
	}
	return c.between(ctx, middle, to)
}

// continuations runs inputs that begin with the first n events.
func (c *chances) continuations(ctx context.Context, n int) iter.Seq2[wire.Outcome, error] {
	if c.scenario == nil {
		begin := prefix(c.input, n, c.Description)
		return c.eachLike(ctx, begin, c.Description, varied(c.Description, c.runs, func(m mutate.Maker, buf []byte) []byte {
			return m.Extend(append(buf, begin...))
		}))
	}
	return brancher{c.Runner}.Branches(ctx, func(yield func(replay.Trial) bool) {
		for i := range c.runs {
			other := replay.Reseeded(c.scenario, n, uint64(1+i))
			if !yield(replay.Trial{Input: other.Format(), Shortcut: wire.Shortcut{Shared: n + 1}, Group: i}) {
				return
			}
		}
	})
}

// try measures the chance after the first n events.
func (c *chances) try(ctx context.Context, n int) error {
	if c.scenario != nil && n == len(c.scenario.Steps) { // that is the failing run
		c.of[n] = c.runs
		return nil
	}
	for o, err := range c.continuations(ctx, n) {
		if err != nil {
			return err
		}
		if o.FailsWith(c.key) {
			c.of[n]++
		}
	}
	return nil
}

// Spare counts the events of a failing schedule without which it fails all the same, each of
// them left out alone.
func Spare(ctx context.Context, r *Runner, input []byte, d *wire.Description, key string) (spare int, err error) {
	without := func(yield func([]byte) bool) {
		for n := range size(input, d) {
			at := d.Header + n*d.Record
			if !idle(input[at], d) && !yield(leaveOut(input, at, d)) {
				return
			}
		}
	}
	for o, err := range r.eachLike(ctx, input, d, without) {
		if err != nil {
			return 0, err
		}
		if o.FailsWith(key) {
			spare++
		}
	}
	return spare, nil
}

// leaveOut returns input without the event that begins at a byte. It does what minimizing does: where
// there is an idle kind, that takes its place, so that the events after it keep their times.
func leaveOut(input []byte, at int, d *wire.Description) []byte {
	rest := slices.Clone(input)
	if kind := slices.IndexFunc(d.Kinds, func(k ijon.Kind) bool { return k.Idle }); kind >= 0 {
		rest[at] = byte(kind)
		return rest
	}
	return slices.Delete(rest, at, at+d.Record)
}
