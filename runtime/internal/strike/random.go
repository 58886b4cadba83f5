//go:build go1.26

package strike

import (
	"math"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// random makes all choices of a search.
type random struct{ *mutate.RNG }

func (r random) chance(p float64) bool { return r.Float64() < p }

// scale returns a number whose logarithm is uniform between those of two bounds.
func (r random) scale(least, most float64) float64 { return least * math.Pow(most/least, r.Float64()) }

// node returns one node of a set, or no node if the set is empty.
func (r random) node(nodes step.Set) step.Set {
	for range r.Intn(max(nodes.Len(), 1)) {
		nodes &= nodes - 1
	}
	return nodes & -nodes
}

// weighted returns a number below n in proportion to its weight.
func (r random) weighted(n int, weight func(i int) float64) int {
	sum := 0.0
	for i := range n {
		sum += weight(i)
	}
	left := sum * r.Float64()
	for i := range n - 1 {
		if left -= weight(i); left < 0 {
			return i
		}
	}
	return n - 1
}

// among returns the index of one of some weights.
func (r random) among(weights []float64) int {
	return r.weighted(len(weights), func(i int) float64 { return weights[i] })
}

func oneOf[T any](r random, values ...T) T { return values[r.Intn(len(values))] }
