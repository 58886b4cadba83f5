package campaign

import (
	"context"
	"sort"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Replay runs input for its outcome and its timeline. If the process dies, its timeline
// is lost. Replay then returns that of the longest beginning of the schedule that the
// target survives.
func Replay(ctx context.Context, r *Runner, input []byte, d *wire.Description) (wire.Outcome, error) {
	o, err := r.Run(ctx, input, true)
	if err != nil || !deadly(o.Fault) || d.Record == 0 || written(input, d) != nil {
		return o, err
	}
	var stopped error
	survived := o
	n := sort.Search(size(input, d), func(n int) bool {
		if stopped != nil {
			return true
		}
		p, err := r.Run(ctx, prefix(input, n+1, d), true)
		if err != nil {
			stopped = err
		} else if !deadly(p.Fault) {
			survived = p
		}
		return deadly(p.Fault)
	})
	o.Timeline = survived.Timeline
	o.Events = uint32(n)
	return o, stopped
}

// deadly reports whether such a run ends the process.
func deadly(f wire.Fault) bool {
	return f == wire.Crash || f == wire.Exit || f == wire.Hang || f == wire.Memory
}

// prefix returns the header and the first n events of input.
func prefix(input []byte, n int, d *wire.Description) []byte {
	return input[:min(len(input), d.Header+n*d.Record)]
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
		if o.Fault == wire.OK || key != "" && !o.FailsWith(key) {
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
