package figure

import (
	"fmt"

	"github.com/ijongo/ijongo/bench/runner"
	"github.com/ijongo/ijongo/bench/stat"
)

// costs returns the time of each campaign until a bug, stage or bin.
func costs(list runner.Records, until func(*runner.Record, string) stat.Cost, name string) []stat.Cost {
	return list.Costs(func(r *runner.Record) stat.Cost { return until(r, name) })
}

func finds(costs []stat.Cost) (n int) {
	for _, c := range costs {
		if !c.Censored {
			n++
		}
	}
	return n
}

// A contest is the campaigns of two arms on one subject, and what some bugs, stages or bins cost them.
type contest struct {
	stat.Contest
	subject string
	names   []string // of Finds
}

// newContest keeps the names that either arm has found: of the others nothing is known.
func newContest(base, arm runner.Records, until func(*runner.Record, string) stat.Cost, names []string) contest {
	c := contest{Contest: stat.Contest{Base: len(base), Arm: len(arm)}}
	if len(base) == 0 || len(arm) == 0 {
		return c
	}
	c.subject = base[0].Subject
	for _, name := range names {
		both := [2][]stat.Cost{costs(base, until, name), costs(arm, until, name)}
		if finds(both[0])+finds(both[1]) > 0 {
			c.names, c.Finds = append(c.names, name), append(c.Finds, both)
		}
	}
	return c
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
		if c.Finds != nil {
			all = append(all, c.Contest)
		}
	}
	return stat.SpeedupOf(all, mean)
}

// only counts the names that the arm has found and the base has not, and the reverse.
func only(contests []contest) (arm, base int) {
	for _, c := range contests {
		for _, both := range c.Finds {
			switch {
			case finds(both[0]) == 0:
				arm++
			case finds(both[1]) == 0:
				base++
			}
		}
	}
	return arm, base
}

// compared counts the different names. Each half of the seeds may have a contest about the same one.
func compared(contests []contest) int {
	all := map[[2]string]bool{}
	for _, c := range contests {
		for _, name := range c.names {
			all[[2]string{c.subject, name}] = true
		}
	}
	return len(all)
}

// speedups begins a table of speedups.
func (r *report) speedups() *table {
	title := fmt.Sprintf("Speedups over %s, on what either arm found, with 95%% intervals. The restricted one counts the limit as a find.", r.columns[0].Name)
	return newTable(title, "set", "of", "arm", "compared", "speedup", "restricted", "by the arm alone", "by the base alone")
}

func addSpeedup(t *table, set, of, arm string, contests []contest) {
	if n := compared(contests); n > 0 {
		mine, theirs := only(contests)
		t.row(set, of, arm, n, speedup(contests, stat.PerFind), speedup(contests, restricted), mine, theirs)
	}
}
