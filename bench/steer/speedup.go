package steer

import (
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

// restricted counts a campaign without a find as a find at its limit. It assumes nothing about
// later times, and so draws every ratio towards 1.
func restricted(costs []stat.Cost, picked []int) (mean float64) {
	for _, i := range picked {
		mean += costs[i].Value / float64(len(picked))
	}
	return mean
}

// speedup is the geometric mean of the base's cost divided by the arm's, over all names.
func speedup(contests []contest, mean func([]stat.Cost, []int) float64) stat.Interval {
	var all []stat.Contest
	for _, c := range contests {
		s := stat.Contest{Base: len(c.base), Arm: len(c.arm)}
		for _, name := range c.names {
			s.Finds = append(s.Finds, [2][]stat.Cost{c.base.costs(name), c.arm.costs(name)})
		}
		if s.Finds != nil {
			all = append(all, s)
		}
	}
	return stat.Bootstrap(stat.Speedup(all, mean))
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
