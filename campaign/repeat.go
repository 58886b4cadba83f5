package campaign

import (
	"context"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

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
