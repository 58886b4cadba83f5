package flake

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/ijongo/ijongo/internal/base/fatal"
)

// A Slack says how much slower a machine may be before a test fails.
type Slack struct {
	Package, Test string
	Times         int     // it fails when every turn takes so many times as long; 0 if it never does
	Failure       Failure // then
}

// MaxSlack is the slowest machine that is tried: a turn takes 16 ms.
const MaxSlack = 1 << 14

// Slack finds out how much slower the machine may be, in powers of two. It
// tries some orders of the goroutines on each.
func (t *Test) Slack(ctx context.Context) (*Slack, error) {
	const turn, orders = time.Microsecond, 3
	s := &Slack{Package: t.Binary.Package, Test: t.Name}
	if _, err := t.begin(ctx); err != nil {
		return nil, err
	}
	for times := 1; times <= MaxSlack; times *= 2 {
		for seed := range uint64(orders) {
			w := t.calmWorld(seed)
			w.Turn = time.Duration(times) * turn
			r, err := t.run(ctx, w)
			if err != nil {
				return nil, err
			}
			if r.Failed() {
				s.Times, s.Failure = times, r.Failure
				return s, nil
			}
		}
	}
	return s, nil
}

// Slacks measures the slack of all tests, several at a time. Those with the
// least come first.
func Slacks(ctx context.Context, tests <-chan []*Test, workers int) ([]*Slack, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var (
		mu    sync.Mutex
		list  []*Slack
		group sync.WaitGroup
		slots = make(chan struct{}, workers)
	)
	for some := range tests {
		for _, t := range some {
			slots <- struct{}{}
			group.Go(func() {
				defer fatal.OnPanic()
				defer func() { <-slots }()
				s, err := t.Slack(ctx)
				if err != nil {
					cancel(err)
					return
				}
				mu.Lock()
				defer mu.Unlock()
				list = append(list, s)
			})
		}
	}
	group.Wait()
	slices.SortFunc(list, func(a, b *Slack) int {
		return cmp.Or(cmp.Compare(a.order(), b.order()), cmp.Compare(a.Package, b.Package), cmp.Compare(a.Test, b.Test))
	})
	return list, context.Cause(ctx)
}

// order is Times, with tests that never fail at the end.
func (s *Slack) order() int { return cmp.Or(s.Times, 2*MaxSlack) }
