package stat

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
)

// An Interval is an estimate with its 95 % interval. For a single search the
// interval is a point.
type Interval struct{ Value, Low, High float64 }

// Point reports whether the interval is a point, so that nothing is known of the
// uncertainty.
func (i Interval) Point() bool { return i.Low == i.High }

func (i Interval) String() string {
	switch {
	case math.IsNaN(i.Value):
		return "-"
	case i.Point():
		return fmt.Sprintf("%.2f without interval", i.Value)
	}
	return fmt.Sprintf("%.2f [%.2f, %.2f]", i.Value, i.Low, i.High)
}

// A Pick chooses among n searches. It may choose one several times.
type Pick func(n int) []int

// All is every search once.
func All(n int) []int {
	all := make([]int, n)
	for i := range all {
		all[i] = i
	}
	return all
}

// rounds is how often the estimate is repeated. The seed of the draws is fixed, so
// that the same costs have the same interval.
const (
	rounds    = 2000
	drawsSeed = 1
)

// Bootstrap returns the value of estimate, and how much it varies with the searches
// that it is given. Picks for which it is NaN are left out.
func Bootstrap(estimate func(Pick) float64) Interval {
	again := drawing()
	value := estimate(All)
	if math.IsNaN(value) {
		return Interval{value, value, value}
	}
	var all []float64
	for range rounds {
		if v := estimate(again); !math.IsNaN(v) {
			all = append(all, v)
		}
	}
	slices.Sort(all)
	return Interval{value, quantile(all, 0.025), quantile(all, 0.975)}
}

// A Contest is the searches of a base and of an arm, and what some finds cost each of them.
type Contest struct {
	Base, Arm int         // numbers of searches
	Finds     [][2][]Cost // of the base and of the arm, by search
}

// PerFind is the value of [MeanOf].
func PerFind(costs []Cost, picked []int) float64 { return MeanOf(costs, picked).Value }

// Speedup estimates the geometric mean, over all finds, of the base's mean cost divided by the
// arm's. A search is picked with all its finds, because they are not independent.
func Speedup(contests []Contest, mean func(costs []Cost, picked []int) float64) func(Pick) float64 {
	return func(pick Pick) float64 {
		var ratios []float64
		for _, c := range contests {
			base, arm := pick(c.Base), pick(c.Arm)
			for _, costs := range c.Finds {
				ratios = append(ratios, mean(costs[0], base)/mean(costs[1], arm))
			}
		}
		return GeoMean(ratios)
	}
}

// drawing picks n of n searches, with replacement.
func drawing() Pick {
	rng := rand.New(rand.NewPCG(drawsSeed, 0))
	return func(n int) []int {
		picked := make([]int, n)
		for i := range picked {
			picked[i] = rng.IntN(n)
		}
		return picked
	}
}

// quantile of sorted numbers, linear between two.
func quantile(sorted []float64, q float64) float64 {
	if len(sorted) == 0 {
		return math.NaN()
	}
	at := q * float64(len(sorted)-1)
	i := int(at)
	if i+1 == len(sorted) {
		return sorted[i]
	}
	return sorted[i] + (at-float64(i))*(sorted[i+1]-sorted[i])
}

// SpeedupOf returns the value of [Speedup] with its interval. Draws from n searches have only (n-1)/n of
// the variance of new searches, which matters with five seeds. So the interval is widened by that much.
// One search has no variance to draw from, so with one the interval is a point.
func SpeedupOf(contests []Contest, mean func(costs []Cost, picked []int) float64) Interval {
	i, factor := Bootstrap(Speedup(contests, mean)), 1.0
	for _, c := range contests {
		n := float64(min(c.Base, c.Arm))
		if n < 2 {
			return Interval{i.Value, i.Value, i.Value}
		}
		factor = max(factor, math.Sqrt(n/(n-1)))
	}
	widen := func(end float64) float64 { return i.Value * math.Pow(end/i.Value, factor) }
	return Interval{i.Value, widen(i.Low), widen(i.High)}
}
