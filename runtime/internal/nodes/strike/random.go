//go:build go1.27

package strike

import (
	"math"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
)

// random makes all choices of a search.
type random struct{ *mutate.RNG }

func (r random) chance(p float64) bool { return r.Float64() < p }

// logUniform returns a number from least to most whose logarithm is uniformly distributed.
func (r random) logUniform(least, most float64) float64 {
	return least * math.Pow(most/least, r.Float64())
}

// oneNodeOf returns one node of a set, or no node if the set is empty.
func (r random) oneNodeOf(nodes course.Set) course.Set { return nodes.Nth(r.Intn(max(nodes.Len(), 1))) }

// weightedIndex returns a random index, with a probability in proportion to its weight.
func (r random) weightedIndex(weights []float64) int {
	fraction := r.Float64()
	left := 0.0
	for _, w := range weights {
		left += fraction * w
	}
	for i, w := range weights {
		left -= w
		if left < 0 {
			return i
		}
	}
	return len(weights) - 1
}

// oneOf returns one of the values at random. Callers repeat a value to make it more likely.
func oneOf[T any](r random, values ...T) T { return values[r.Intn(len(values))] }
