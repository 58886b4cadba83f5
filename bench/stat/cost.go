package stat

import (
	"cmp"
	"math"
	"slices"
)

// A Cost is what a search cost until its find. If it is censored, the search was
// stopped at that cost without a find.
type Cost struct {
	Value    float64
	Censored bool
}

// Median is the cost after which half of the searches have their find. If fewer
// than half have one, it is censored at the largest cost. It is NaN without searches.
func Median(costs []Cost) Cost {
	sorted := slices.SortedFunc(slices.Values(costs), compare)
	if len(sorted) == 0 {
		return Cost{Value: math.NaN()}
	}
	const rounding = 1e-9
	without := 1.0 // share of searches that still have no find
	half := -1     // the find after which exactly half have one
	for i, c := range sorted {
		if c.Censored {
			continue
		}
		if half >= 0 {
			return Cost{Value: (sorted[half].Value + c.Value) / 2}
		}
		without *= 1 - 1/float64(len(sorted)-i)
		switch {
		case without < 0.5-rounding:
			return c
		case without < 0.5+rounding:
			half = i
		}
	}
	return Cost{sorted[len(sorted)-1].Value, true}
}

// compare sorts a censored cost after a find at the same cost, because the search
// had no find yet.
func compare(a, b Cost) int {
	return cmp.Or(cmp.Compare(a.Value, b.Value), one(a.Censored)-one(b.Censored))
}

func one(b bool) int {
	if b {
		return 1
	}
	return 0
}

// MeanOf is the average cost of a find: the cost of the picked searches divided by the
// number of their finds. It is censored if there are none, and NaN without searches.
func MeanOf(costs []Cost, picked []int) Cost {
	if len(picked) == 0 {
		return Cost{Value: math.NaN()}
	}
	var sum, finds float64
	for _, i := range picked {
		sum += costs[i].Value
		finds += float64(one(!costs[i].Censored))
	}
	if finds == 0 {
		return Cost{sum / 0.5, true}
	}
	return Cost{Value: sum / finds}
}

// GeoMean is the geometric mean, or NaN for an empty slice.
func GeoMean(x []float64) float64 {
	if len(x) == 0 {
		return math.NaN()
	}
	var sum float64
	for _, v := range x {
		sum += math.Log(v)
	}
	return math.Exp(sum / float64(len(x)))
}

// Middle is the median of some numbers. There must be at least one.
func Middle(x []float64) float64 {
	x = slices.Sorted(slices.Values(x))
	return (x[len(x)/2] + x[(len(x)-1)/2]) / 2
}
