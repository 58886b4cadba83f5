package process

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"runtime"

	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/limits"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Ask is Each for any requests, such as branches and experiments. The requests go to a few processes in turn, so the
// nth of each call finds the same snapshots. Runs that the caller does not wait for finish, which keeps the snapshots.
func (r *Runner) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		lanes, n := r.lanes(ctx, cmp.Or(r.Lanes, shrink.Lanes())), 0
		var begun []chan result // in the order of their inputs, one for each busy lane
		next := func() (wire.Outcome, error) {
			o := <-begun[0]
			begun = begun[1:]
			r.noteNoSnapshots(o.Outcome)
			return o.Outcome, o.error
		}
		defer func() {
			for len(begun) > 0 {
				next()
			}
		}()
		for request := range requests {
			if len(begun) == len(lanes) && !yield(next()) {
				return
			}
			lane, ended := lanes[n%len(lanes)], make(chan result, 1)
			begun, n = append(begun, ended), n+1
			go func() {
				defer fatal.OnPanic()
				o, err := lane.Do(ctx, request)
				ended <- result{o, err}
			}()
		}
		for len(begun) > 0 && yield(next()) {
		}
	}
}

// lanes returns n runners of the target, or as many as the host allows. The first is r.
func (r *Runner) lanes(ctx context.Context, n int) []*Runner {
	if r.target.Lanes == 0 {
		most := max(n, runtime.GOMAXPROCS(0))
		r.target.Lanes, _ = r.target.Capacity(ctx, r.Timeout, most) // the next run has the same error
		if r.target.Lanes < n {
			r.note(fmt.Sprintf("the host's limits leave %v: %s at a time instead of %d", limits.Host().Free(), plural.Of(r.target.Lanes, "run"), n))
		}
	}
	n = min(n, r.target.Lanes)
	t := r.target
	if usual := shrink.Lanes(); r.Lanes > usual && t.SnapshotMemory >= 0 {
		t.SnapshotMemory = max(cmp.Or(t.SnapshotMemory, wire.DefaultSnapshotMemory)/int64(r.Lanes-1)*int64(usual-1), 1)
	}
	for len(r.others) < n-1 {
		r.others = append(r.others, &Runner{Timeout: r.Timeout, target: t, live: r.live})
	}
	return append([]*Runner{r}, r.others[:n-1]...)
}

func (r *Runner) noteNoSnapshots(o wire.Outcome) {
	if o.Played != nil && o.Played.NoSnapshots != "" && r.target.SnapshotMemory >= 0 {
		r.note("no snapshots, so each run is played from its start: " + o.Played.NoSnapshots)
	}
}

func (r *Runner) note(text string) {
	if r.Note != nil && !r.noted {
		r.noted = true
		r.Note(text)
	}
}
