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

// among returns an index in proportion to its weight.
func (r random) among(weights []float64) int { return indexAt(r.Float64(), weights) }

// indexAt returns the index at which some weights reach a fraction of their sum.
func indexAt(fraction float64, weights []float64) int {
	left := 0.0
	for _, w := range weights {
		left += fraction * w
	}
	for i, w := range weights {
		if left -= w; left < 0 {
			return i
		}
	}
	return len(weights) - 1
}

func oneOf[T any](r random, values ...T) T { return values[r.Intn(len(values))] }
