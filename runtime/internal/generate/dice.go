//go:build go1.26

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/fault"
)

// dice make the random choices of a run.
type dice struct {
	RNG  *mutate.RNG
	size size
}

func (d dice) oneIn(n int) bool { return d.RNG.Intn(n) == 0 }

func (d dice) oneOf(choices ...int) int { return choices[d.RNG.Intn(len(choices))] }

// between returns a time whose logarithm is uniform.
func (d dice) between(least, most time.Duration) time.Duration {
	if most <= least {
		return least
	}
	return fault.Times(least, most).Time(d.RNG)
}

// pick draws an index below n, by the weights that a function returns. It returns -1 if the weights are all 0.
func (d dice) pick(n int, weight func(i int) float64) int {
	drawn, sum := -1, 0.0
	for i := range n {
		w := weight(i)
		sum += w
		if w > 0 && d.RNG.Float64()*sum < w {
			drawn = i
		}
	}
	return drawn
}

// pickOp draws one of some operations by their weights and their cost. It returns nil if all weights are 0.
func (d dice) pickOp(from []*op, weight func(i int, o *op) float64) *op {
	if i := d.pick(len(from), func(i int) float64 { return weight(i, from[i]) * d.size.thrift(from[i]) }); i >= 0 {
		return from[i]
	}
	return nil
}

func oneIf(condition bool) float64 {
	if condition {
		return 1
	}
	return 0
}
