package steer

import (
	"slices"

	"github.com/ijongo/ijongo/bench/stat"
)

// A contest is the campaigns of two arms on one subject, and the bugs or bins that they are compared by.
type contest struct {
	base, arm Records
	names     []string
}

// newContest keeps the names that either arm has found: of the others nothing is known.
func newContest(base, arm Records, names []string) contest {
	c := contest{base: base, arm: arm}
	for _, name := range names {
		if len(base) > 0 && len(arm) > 0 && finds(base.costs(name))+finds(arm.costs(name)) > 0 {
			c.names = append(c.names, name)
		}
	}
	return c
}

func finds(costs []stat.Cost) (n int) {
	for _, c := range costs {
		if !c.Censored {
			n++
		}
	}
	return n
}

// An estimator is the mean cost of a find, from the picked campaigns.
type estimator func(costs []stat.Cost, picked []int) float64

// perFind divides the time of all campaigns by their finds, or by half a find if there is none.
func perFind(costs []stat.Cost, picked []int) float64 { return stat.MeanOf(costs, picked).Value }

// restricted counts a campaign without a find as a find at its limit. It assumes nothing about
// later times, and so draws every ratio towards 1.
func restricted(costs []stat.Cost, picked []int) (mean float64) {
	for _, i := range picked {
		mean += costs[i].Value / float64(len(picked))
	}
	return mean
}

// speedup is the geometric mean of the base's cost divided by the arm's, over all names. The
// bootstrap draws whole campaigns, because the finds of one are not independent.
func speedup(contests []contest, mean estimator) stat.Interval {
	contests = slices.DeleteFunc(slices.Clone(contests), func(c contest) bool { return len(c.names) == 0 })
	pairs := make([][][2][]stat.Cost, len(contests))
	for i, c := range contests {
		for _, name := range c.names {
			pairs[i] = append(pairs[i], [2][]stat.Cost{c.base.costs(name), c.arm.costs(name)})
		}
	}
	return stat.Bootstrap(func(pick stat.Pick) float64 {
		var ratios []float64
		for i, c := range contests {
			base, arm := pick(len(c.base)), pick(len(c.arm))
			for _, p := range pairs[i] {
				ratios = append(ratios, mean(p[0], base)/mean(p[1], arm))
			}
		}
		return stat.GeoMean(ratios)
	})
}

// only counts the names that the arm has found and the base has not, and the reverse.
func only(contests []contest) (arm, base int) {
	for _, c := range contests {
		for _, name := range c.names {
			switch {
			case finds(c.base.costs(name)) == 0:
				arm++
			case finds(c.arm.costs(name)) == 0:
				base++
			}
		}
	}
	return arm, base
}

// compared counts the different names.
func compared(contests []contest) int {
	all := map[string]bool{}
	for _, c := range contests {
		for _, name := range c.names {
			all[name] = true
		}
	}
	return len(all)
}
