package figure

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/stat"
)

// goals compares the arms by how many bins of each goal's crosses they have hit, and how soon.
func (r *report) goals() []*table {
	s, at, base := &r.subjects[0], r.commonTime(), r.columns[0]
	counts := r.byArm(fmt.Sprintf("Bins of crosses after %.0f CPU seconds, for each seed.", at), "goal")
	sooner := r.byArm(fmt.Sprintf("CPU seconds until as many bins as the median of %s has at its end, for each seed.", base.Name), "goal", "bins")
	ends := map[string][]stat.Cost{}
	for _, one := range base.Records {
		for goal, hits := range firstHits(&one) {
			ends[goal] = append(ends[goal], stat.Cost{Value: float64(len(hits))})
		}
	}
	for _, goal := range slices.Sorted(maps.Keys(ends)) {
		counts.row(r.cells(s, eachSeed(func(one *runner.Record) string {
			n, _ := slices.BinarySearch(firstHits(one)[goal], at)
			return fmt.Sprint(n)
		}), goal)...)
		level := int(stat.Median(ends[goal]).Value)
		sooner.row(r.cells(s, eachSeed(func(one *runner.Record) string {
			if hits := firstHits(one)[goal]; len(hits) >= level {
				return fmt.Sprintf("%.0f", hits[level-1])
			}
			return fmt.Sprintf("over %.0f", one.Spent.CPU)
		}), goal, level)...)
	}
	return []*table{counts, sooner}
}

// commonTime returns the CPU time that every campaign has had.
func (r *report) commonTime() float64 {
	at := math.Inf(1)
	for _, c := range r.columns {
		for _, one := range c.Records {
			at = min(at, one.Spent.CPU)
		}
	}
	return at
}

// firstHits returns for each goal when a campaign has hit the bins of its crosses, in CPU seconds and in order.
func firstHits(r *runner.Record) map[string][]float64 {
	hits := map[string][]float64{}
	for bin := range r.Bins {
		if goal, _, isCross := strings.Cut(bin, ": cross "); isCross && !r.UntilBin(bin).Censored {
			hits[goal] = append(hits[goal], r.Bins[bin].CPU)
		}
	}
	for _, times := range hits {
		slices.Sort(times)
	}
	return hits
}

// eachSeed returns a cell that has one text for each campaign.
func eachSeed(text func(*runner.Record) string) func(runner.Records) string {
	return func(list runner.Records) string {
		var all []string
		for _, r := range list {
			all = append(all, text(&r))
		}
		return strings.Join(all, ", ")
	}
}
