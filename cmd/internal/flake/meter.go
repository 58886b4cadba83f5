package flake

import (
	"context"
	"sync/atomic"
	"time"
)

// A meter adds up the CPU time of the runs that are made with one context. A budget of real time would give a busy host
// fewer runs, and so another report.
type meter struct{ nanoseconds atomic.Int64 }

type meterKey struct{}

// withMeter returns a context whose runs are counted by a new meter.
func withMeter(ctx context.Context) (context.Context, *meter) {
	m := new(meter)
	return context.WithValue(ctx, meterKey{}, m), m
}

// charge counts the CPU time of a run, if its context has a meter.
func charge(ctx context.Context, cpu time.Duration) {
	if m, ok := ctx.Value(meterKey{}).(*meter); ok {
		m.nanoseconds.Add(int64(cpu))
	}
}

func (m *meter) total() time.Duration { return time.Duration(m.nanoseconds.Load()) }
