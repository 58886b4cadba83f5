package table

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/bench/stat"
	"github.com/ijongo/ijongo/bench/trial"
)

// Depth is the chapter on extremes: the best value of each max annotation, as the
// median over seeds. It is given at the end of the budget, and at the CPU time that
// all campaigns had.
func (r *Report) Depth() Chapter {
	var all []*trial.Campaign
	of := map[string][]*trial.Campaign{}
	for i := range r.Campaigns {
		if c := &r.Campaigns[i]; c.Measure == trial.States {
			all = append(all, c)
			of[c.Arm] = append(of[c.Arm], c)
		}
	}
	limit := cpuOf(all)
	var b strings.Builder
	fmt.Fprintf(&b, "### Depth\n\nBest value of each max annotation, median over seeds: at %s events, and at %s CPU-seconds.\n"+
		"The first row is the number of values that set annotations have had.\n\n", whole(r.Budget), number(limit))
	arms := slices.DeleteFunc(slices.Clone(r.Arms), func(arm string) bool { return len(of[arm]) == 0 })
	head(&b, append([]string{"max"}, arms...)...)
	fields := []string{"values of set annotations"}
	for _, arm := range arms {
		fields = append(fields, whole(median(of[arm], func(c *trial.Campaign) float64 { return float64(c.Values) })))
	}
	row(&b, fields...)
	for _, name := range extremes(all) {
		fields := []string{name}
		for _, arm := range arms {
			fields = append(fields, fmt.Sprintf("%.0f, %.0f", best(of[arm], name, math.Inf(1)), best(of[arm], name, limit)))
		}
		row(&b, fields...)
	}
	return Chapter{Text: b.String()}
}

// extremes are the names of the annotations.
func extremes(campaigns []*trial.Campaign) (names []string) {
	for _, c := range campaigns {
		for _, b := range c.Best {
			names = append(names, b.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// best is the median of the values that the campaigns had reached at a time.
func best(campaigns []*trial.Campaign, name string, cpu float64) float64 {
	return median(campaigns, func(c *trial.Campaign) (v float64) {
		for _, b := range c.Best {
			if b.Name == name && b.CPU <= cpu {
				v = max(v, b.Value)
			}
		}
		return v
	})
}

// median is that of a number of each campaign.
func median(campaigns []*trial.Campaign, number func(*trial.Campaign) float64) float64 {
	var values []stat.Cost
	for _, c := range campaigns {
		values = append(values, stat.Cost{Value: number(c)})
	}
	return stat.Median(values).Value
}
