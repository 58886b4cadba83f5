package process

import (
	"context"
	"iter"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// long is a run that is worth a process of its own. That of a cluster takes a second, and one
// of bytes or nodes less than a millisecond.
const long = 50 * time.Millisecond

// Each runs inputs, and yields their outcomes in the same order. Long runs share the cores.
// Those that still go on when the caller's loop ends are ended too.
func (r *Runner) Each(ctx context.Context, inputs iter.Seq[[]byte], trace bool) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		next, stop := iter.Pull(inputs)
		defer stop()
		for !r.slow {
			input, more := next()
			if !more {
				return
			}
			begun, starts := time.Now(), r.p == nil // which takes a while too
			o, err := r.Run(ctx, input, trace)
			r.slow = !starts && time.Since(begun) > long
			if !yield(o, err) {
				return
			}
		}
		r.together(ctx, next, trace, yield)
	}
}

// A result is what a run on another goroutine returns.
type result struct {
	wire.Outcome
	error
}

// together runs as many inputs at a time as there are cores.
func (r *Runner) together(ctx context.Context, next func() ([]byte, bool), trace bool, yield func(wire.Outcome, error) bool) {
	ctx, cancel := context.WithCancel(ctx)
	lanes := r.lanes(ctx, runtime.GOMAXPROCS(0))
	free := make(chan *Runner, len(lanes))
	for _, lane := range lanes {
		free <- lane
	}
	defer func() {
		cancel()
		for range cap(free) { // until all have ended
			<-free
		}
	}()
	var begun []chan result // in the order of their inputs
	for more := true; more || len(begun) > 0; {
		var idle chan *Runner
		if more {
			idle = free
		}
		var first chan result
		if len(begun) > 0 {
			first = begun[0]
		}
		select {
		case o := <-first:
			if begun = begun[1:]; !yield(o.Outcome, o.error) {
				return
			}
		case runner := <-idle:
			var input []byte
			if input, more = next(); !more {
				free <- runner
				continue
			}
			ended := make(chan result, 1)
			begun = append(begun, ended)
			go func() {
				defer fatal.OnPanic()
				o, err := runner.Run(ctx, input, trace)
				ended <- result{o, err}
				free <- runner
			}()
		}
	}
}

// Again yields up to n runs of an input. The caller usually stops at one of the first few, so a run beside those
// would be wasted. Only the later ones share the cores.
func (r *Runner) Again(ctx context.Context, input []byte, n, few int) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		for range min(n, few) {
			if !yield(r.Run(ctx, input, false)) {
				return
			}
		}
		r.Each(ctx, repeated(input, n-few), false)(yield)
	}
}

// Repeated is what came of running one input several times.
type Repeated struct {
	Hits      int          // the runs that failed with the same key
	First     wire.Outcome // of the first of them
	Timelines int          // how many different ones there were; 0 if no run had any, or none was wanted
}

// Repeat runs input n times and counts how often it fails with key. An empty key stands
// for that of the first failure. Timelines are only compared if trace is set: they take time.
func Repeat(ctx context.Context, r *Runner, input []byte, key string, n int, trace bool) (Repeated, error) {
	var all Repeated
	timelines := map[string]bool{}
	for o, err := range r.Each(ctx, repeated(input, n), trace) {
		if err != nil {
			return all, err
		}
		timelines[strings.Join(o.Timeline, "\n")] = true
		if o.Ending == wire.OK || key != "" && !o.FailsWith(key) {
			continue
		}
		if all.Hits == 0 {
			all.First, key = o, o.Key
		}
		all.Hits++
	}
	if len(timelines) > 1 || !timelines[""] {
		all.Timelines = len(timelines)
	}
	return all, nil
}

// repeated yields an input n times.
func repeated(input []byte, n int) iter.Seq[[]byte] {
	return slices.Values(slices.Repeat([][]byte{input}, max(n, 0)))
}
