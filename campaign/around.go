package campaign

import (
	"bytes"
	"context"
	"iter"
	"math"

	"github.com/ijongo/ijongo/internal/replay"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Others is how many other inputs are worth their time to judge one.
func Others(d *wire.Description) int {
	if d.Most > 0 { // a run takes a second
		return 20
	}
	return 200
}

// Around runs n inputs that are like one. Those of a scenario differ in their seeds.
func Around(ctx context.Context, r *Runner, input []byte, d *wire.Description, n int) iter.Seq2[wire.Outcome, error] {
	if s := written(input, d); s != nil {
		return r.Each(ctx, func(yield func([]byte) bool) {
			for k := 1; k <= n && yield(replay.WithSeed(s, s.Seed+uint64(k))); k++ {
			}
		}, false)
	}
	parent := &mutate.Parent{Data: input}
	return r.eachLike(ctx, input, d, varied(d, n, func(m mutate.Maker, buf []byte) []byte {
		return m.Mutate(append(buf, input...), parent, mutate.None)
	}))
}

// Random runs n random inputs, of the lengths that a search tries.
func Random(ctx context.Context, r *Runner, d *wire.Description, n int) iter.Seq2[wire.Outcome, error] {
	k := 0
	return r.Each(ctx, varied(d, n, func(m mutate.Maker, buf []byte) []byte {
		k++
		return m.Fresh(buf, m.Lengths()[k%len(m.Lengths())])
	}), false)
}

// varied returns n inputs that a mutator makes, in memory that has room for the longest.
func varied(d *wire.Description, n int, with func(m mutate.Maker, buf []byte) []byte) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		m := mutate.New(mutate.NewRNG(1, 0, 0), d.Declared(), wire.MaxInput, mutate.Vocabulary{})
		buf := make([]byte, 0, wire.MaxInput+d.Header+d.Record)
		for range n {
			if !yield(bytes.Clone(with(m, buf))) {
				return
			}
		}
	}
}

// A Neighborhood is how many of the inputs like a failing one fail in the same way.
type Neighborhood struct{ Hits, Runs int }

// neighborhood looks around a failure, so that a fix can be judged later.
func neighborhood(ctx context.Context, r *Runner, f *Failure, d *wire.Description) (near Neighborhood, err error) {
	n := Others(d)
	if deadly(f.Fault) { // each costs a process
		n /= 10
	}
	for o, err := range Around(ctx, r, f.Input, d, n) {
		if err != nil {
			return Neighborhood{}, err
		}
		if o.Fault == wire.Hang { // others may take as long
			break
		}
		near.Runs++
		if o.FailsWith(f.Key) {
			near.Hits++
		}
	}
	return near, nil
}

// Least is the share of failing inputs that there is at least, with a confidence of 95 %: the
// lower bound of Wilson.
func (n Neighborhood) Least() float64 {
	if n.Hits == 0 {
		return 0
	}
	const z = 1.645
	runs := float64(n.Runs)
	p := float64(n.Hits) / runs
	return (p + z*z/(2*runs) - z*math.Sqrt(p*(1-p)/runs+z*z/(4*runs*runs))) / (1 + z*z/runs)
}

// Enough is how many inputs have to pass before it is as good as sure that the failure is
// gone: if it were not, all of them would pass once in a thousand times.
func (n Neighborhood) Enough() int { return int(math.Ceil(math.Log(0.001) / math.Log1p(-n.Least()))) }
