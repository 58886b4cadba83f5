package flake

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// vary draws what differs between real runs besides the schedule.
func (w *World) vary(calm *Run) {
	r := rand.New(rand.NewPCG(w.Seed, 2))
	w.Date, w.Shared = calm.World.Date, calm.World.Shared
	w.Clock = time.Duration(r.Int64N(int64(time.Second)))
	w.Pools, w.Listings = r.IntN(4) == 0, r.IntN(2) == 0
	if w.Seed%64 != 12 { // even, as a guided search may replace the odd ones
		return
	}
	length := calm.Simulated
	if calm.World.Leaks {
		length -= leakPatience
	}
	u := units[len(units)-1-int(w.Seed/64%2)]
	// The initialisation must see the same date as the tests.
	w.Clock, w.Shared = w.before(u, 1+time.Duration(r.Int64N(int64(max(length, 1))))), false
}

// A unit is one of the calendar. Next returns when it next turns.
type unit struct {
	name string
	next func(time.Time) time.Time
}

var units = []unit{
	{"a second", func(t time.Time) time.Time { return t.Truncate(time.Second).Add(time.Second) }},
	{"a minute", func(t time.Time) time.Time { return t.Truncate(time.Minute).Add(time.Minute) }},
	{"an hour", func(t time.Time) time.Time { return t.Truncate(time.Hour).Add(time.Hour) }},
	{"a day", func(t time.Time) time.Time { return time.Date(t.Year(), t.Month(), t.Day()+1, 0, 0, 0, 0, time.Local) }},
	{"a year", func(t time.Time) time.Time { return time.Date(t.Year()+1, 1, 1, 0, 0, 0, 0, time.Local) }},
}

// date is when the clock starts if Clock is zero, in the time zone that tests inherit.
func (w World) date() time.Time {
	if w.Date.IsZero() {
		ns, _ := abi.ParseDate(abi.FixedDate) // it is valid
		return time.Unix(0, ns)
	}
	return w.Date.Local()
}

// before returns the Clock with which the unit turns after so much time.
func (w World) before(u unit, lead time.Duration) time.Duration {
	return u.next(w.date().Add(lead)).Sub(w.date()) - lead
}

// turn returns the index of the largest unit that turns during a run, and after how much time.
func (r *Run) turn() (unit int, lead time.Duration, ok bool) {
	start := r.World.date().Add(r.World.Clock)
	for i, u := range units {
		if d := u.next(start).Sub(start); d <= r.Simulated {
			unit, lead, ok = i, d, true
		}
	}
	return unit, lead, ok
}

// A variation is something that vary draws, and that a failure may need.
type variation struct {
	name     string
	drop     func(w *World, shared bool) // makes it as in the calm run
	describe func(*Run) string
}

var variations = []variation{
	{"clock", func(w *World, _ bool) { w.Clock = 0 }, describeClock},
	{"pool", func(w *World, _ bool) { w.Pools = false }, func(*Run) string { return "sync.Pool.Get does not return what was put last" }},
	{"listing", func(w *World, _ bool) { w.Listings = false }, func(*Run) string { return "a directory lists its entries in another order" }},
	{"init", func(w *World, shared bool) { w.Shared = shared && w.Clock < time.Second }, func(*Run) string {
		return "packages are initialised with another seed, which changes map order and random numbers"
	}},
}

func describeClock(r *Run) string {
	start := r.World.date().Add(r.World.Clock).Format(time.RFC3339Nano)
	if u, lead, ok := r.turn(); ok {
		return fmt.Sprintf("the clock starts at %s, %v before the turn of %s", start, lead.Round(time.Microsecond), units[u].name)
	}
	return "the clock starts at " + start
}

// A Condition is something besides the schedule without which a test passes.
type Condition struct {
	Name string // clock, pool, listing, init, timer, or date if the time of day does not matter
	Text string
}

// without returns the world of the failing run without a variation, and reports whether it had it.
func (r *reduction) without(v variation) (World, bool) {
	w := r.failing.World
	v.drop(&w, r.test.shared)
	return w, w.String() != r.failing.World.String() || w.Shared != r.failing.World.Shared
}

// dropVariations leaves out the variations without which the run still fails, and returns the others.
func (r *reduction) dropVariations(ctx context.Context) (needed []Condition, err error) {
	for _, v := range variations {
		w, ok := r.without(v)
		if !ok {
			continue
		}
		fails, err := r.try(ctx, w)
		if err != nil {
			return nil, err
		}
		if !fails {
			needed = append(needed, Condition{v.name, v.describe(r.failing)})
		}
	}
	return needed, nil
}

// shrinkClock replaces the turn of a large unit by that of the smallest that fails. It reports
// whether the run fails on its date at another time of day too, as when a certificate has expired.
func (r *reduction) shrinkClock(ctx context.Context) (dated bool, err error) {
	w := r.failing.World
	if w.Clock < time.Second {
		return false, nil
	}
	largest, lead, _ := r.failing.turn()
	for _, u := range units[:largest] {
		w.Clock = w.before(u, lead)
		if fails, err := r.try(ctx, w); fails || err != nil {
			return false, err
		}
	}
	w = r.failing.World
	w.Clock = max(w.Clock-12*time.Hour, 0)
	run, err := r.run(ctx, w)
	return err == nil && w.Clock > 0 && run.fails(r.from.Failure), err
}
