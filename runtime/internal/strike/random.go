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

// weighted returns a number below n in proportion to its weight, or -1 if all weights are 0.
func (r random) weighted(n int, weight func(i int) float64) int {
	chosen := -1
	sum := 0.0
	for i := range n {
		if w := weight(i); w > 0 {
			if sum += w; r.chance(w / sum) {
				chosen = i
			}
		}
	}
	return chosen
}

func oneOf[T any](r random, values ...T) T { return values[r.Intn(len(values))] }
