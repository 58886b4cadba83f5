//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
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
	return feature.DrawIndex(d.RNG, n, weight)
}

// pickOp draws an operation by weight, and a costly operation less often. It returns nil if all weights are 0.
func (d dice) pickOp(from []*op, weight func(*op) float64) *op {
	return feature.Draw(d.RNG, from, func(o *op) float64 { return weight(o) * d.size.thrift(o) })
}

func oneIf(condition bool) float64 {
	if condition {
		return 1
	}
	return 0
}
