package campaign

import (
	"context"
	"iter"
	"runtime"

	"github.com/ijongo/ijongo/internal/fatal"
	"github.com/ijongo/ijongo/internal/replay"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// maxLanes bounds the processes that keep snapshots for a Runner. Each plays a shared prefix
// once for itself, and has memory of its own for that.
const maxLanes = 4

func laneCount() int { return min(runtime.GOMAXPROCS(0), maxLanes) }

// Branch is Run for a simulated cluster, which may continue from the snapshot of an earlier run.
func (r *Runner) Branch(ctx context.Context, input []byte, s wire.Shortcut) (wire.Outcome, error) {
	return r.ask(ctx, wire.Request{Input: input, Shortcut: &s})
}

// A brancher is a [replay.Brancher].
type brancher struct{ *Runner }

// Branches yields the outcomes of trials in their order. Unlike Each it lets runs finish that
// the caller no longer wants, because their processes hold the snapshots.
func (r brancher) Branches(ctx context.Context, trials iter.Seq[replay.Trial]) iter.Seq2[wire.Outcome, error] {
	type result struct {
		wire.Outcome
		error
	}
	return func(yield func(wire.Outcome, error) bool) {
		lanes := r.lanes(laneCount())
		ended := make([]chan result, len(lanes)) // of each lane's run, or nil
		var order []int                          // of the lanes that are busy
		next := func() result {
			lane := order[0]
			o := <-ended[lane]
			order, ended[lane] = order[1:], nil
			if o.Played != nil && o.Played.NoSnapshots != "" && r.target.SnapshotMemory >= 0 {
				r.note("no snapshots, so each run is played from its start: " + o.Played.NoSnapshots)
			}
			return o
		}
		defer func() {
			for len(order) > 0 {
				next()
			}
		}()
		for t := range trials {
			lane := t.Group % len(lanes)
			for ended[lane] != nil {
				if o := next(); !yield(o.Outcome, o.error) {
					return
				}
			}
			done := make(chan result, 1)
			order, ended[lane] = append(order, lane), done
			go func() {
				defer fatal.OnPanic()
				o, err := lanes[lane].Branch(ctx, t.Input, t.Shortcut)
				done <- result{o, err}
			}()
		}
		for len(order) > 0 {
			if o := next(); !yield(o.Outcome, o.error) {
				return
			}
		}
	}
}

// lanes returns n runners of the target, of which r is the first.
func (r *Runner) lanes(n int) []*Runner {
	for len(r.others) < n-1 {
		r.others = append(r.others, NewRunner(r.target, r.Timeout))
	}
	return append([]*Runner{r}, r.others[:n-1]...)
}

func (r *Runner) note(text string) {
	if r.Note != nil && !r.noted {
		r.noted = true
		r.Note(text)
	}
}

// eachLike is Each for inputs that begin like a schedule. In a simulated cluster they continue
// from snapshots of what they share with it.
func (r *Runner) eachLike(ctx context.Context, like []byte, d *wire.Description, inputs iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error] {
	if !d.Scenarios {
		return r.Each(ctx, inputs, false)
	}
	return brancher{r}.Branches(ctx, func(yield func(replay.Trial) bool) {
		group := 0
		for input := range inputs {
			if !yield(replay.Trial{Input: input, Shortcut: wire.Shortcut{Shared: sharedSteps(input, like, d)}, Group: group}) {
				return
			}
			group++
		}
	})
}

// sharedSteps returns how many cues two schedules have in common. That of an event follows from
// the header and the events before it.
func sharedSteps(a, b []byte, d *wire.Description) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	if n < d.Header {
		return 0
	}
	return (n-d.Header)/d.Record + 1
}
