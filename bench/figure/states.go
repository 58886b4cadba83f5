package figure

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/bench/runner"
	"github.com/ijongo/ijongo/bench/stat"
)

// The figures in this file have one subject.

// toy has the time for each length of the combination. A campaign on the longest measures them
// all: it is the same as one on a shorter combination until that lock would open.
func (r *report) toy() []*table {
	s, t := &r.subjects[0], r.byArm("Steps of the lock: "+timesAre+".", "steps")
	for n := 1; n <= lockSteps; n++ {
		until := func(c *runner.Record) stat.Cost { return opens(c, n) }
		t.row(r.cells(s, func(list runner.Records) string { return times(list.Costs(until)) }, n)...)
	}
	t.row(r.cells(s, slowestOpening, "slowest seed")...)
	return []*table{t, r.bugSpeedups()}
}

// opens is the time until n steps were taken: until the window of the next one, or the failure.
func opens(r *runner.Record, n int) stat.Cost {
	if c := r.UntilLevel("step", float64(n+1)); !c.Censored {
		return c
	}
	return r.UntilBug(lockOpens)
}

func slowestOpening(list runner.Records) string {
	all := costs(list, ofBugs.until, lockOpens)
	if finds(all) < len(all) {
		return "-"
	}
	return fmt.Sprintf("%.1f", slices.MaxFunc(all, func(a, b stat.Cost) int { return cmp.Compare(a.Value, b.Value) }).Value)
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

// bestAt returns the value that a max had in each campaign after some CPU time.
func bestAt(list runner.Records, name string, cpu float64) []stat.Cost {
	return list.Costs(func(c *runner.Record) stat.Cost { return stat.Cost{Value: c.BestAt(name, cpu)} })
}

// depth compares the best terms.
func (r *report) depth() []*table {
	at := r.commonTime()
	t := newTable(fmt.Sprintf("Best term after %.0f CPU seconds.", at), "arm", "by seed", "mean / that of "+r.columns[0].Name)
	base := bestAt(r.columns[0].Records, "term", at)
	for i, c := range r.columns {
		mine, ratio := bestAt(c.Records, "term", at), "1"
		if i > 0 {
			ratio = stat.Bootstrap(func(pick stat.Pick) float64 {
				return stat.MeanOf(mine, pick(len(mine))).Value / stat.MeanOf(base, pick(len(base))).Value
			}).String()
		}
		var values []string
		for _, c := range mine {
			values = append(values, fmt.Sprint(c.Value))
		}
		t.row(c.Name, strings.Join(values, ", "), ratio)
	}
	return []*table{t}
}

// edges has the edges over time. The speedup is that until the base's median of half the time.
func (r *report) edges() []*table {
	s, at := &r.subjects[0], r.commonTime()
	t := r.byArm("Edges: the median of the campaigns.", "CPU seconds")
	for _, cpu := range []float64{at / 8, at / 4, at / 2, at} {
		median := func(list runner.Records) string {
			return fmt.Sprint(stat.Median(bestAt(list, runner.Edges, cpu)).Value)
		}
		t.row(r.cells(s, median, fmt.Sprintf("%.3g", cpu))...)
	}
	base, speedups := r.columns[0].Records, r.speedups()
	level := stat.Median(bestAt(base, runner.Edges, at/2)).Value
	until := func(c *runner.Record, name string) stat.Cost { return c.UntilLevel(name, level) }
	for _, c := range r.columns[1:] {
		addSpeedup(speedups, s.Set, fmt.Sprint(level, " edges"), c.Name, []contest{newContest(base, c.Records, until, []string{runner.Edges})})
	}
	return []*table{t, speedups}
}

// rareAfter is the median of CPU seconds beyond which a bin is rare.
const rareAfter = 15

// bins compares each arm by the rare bins of its goal, or of all goals.
func (r *report) bins() []*table {
	t, base := r.speedups(), r.columns[0]
	t.title += fmt.Sprintf("\nA bin is rare if the other half of the seeds of %s needs over %d s in the median. That takes two seeds.", base.Name, rareAfter)
	for _, c := range r.columns[1:] {
		addSpeedup(t, cmp.Or(c.Goal, "all goals"), "rare bins", c.Name, rareContests(base.Records, c.Records, c.Goal))
	}
	return []*table{t}
}

// rareContests compares each half of the seeds by the bins of crosses that are rare in the base's other
// half. Otherwise the base's bad luck would select the bins, and count as the arm's merit.
func rareContests(base, arm runner.Records, goal string) (list []contest) {
	hit := map[string]runner.Cost{}
	for _, r := range slices.Concat(base, arm) {
		maps.Copy(hit, r.Bins)
	}
	crosses := slices.DeleteFunc(slices.Sorted(maps.Keys(hit)), func(bin string) bool {
		of, item, _ := strings.Cut(bin, ": ")
		return goal != "" && of != goal || !strings.HasPrefix(item, "cross ")
	})
	until := (*runner.Record).UntilBin
	for parity := range uint64(2) {
		half := func(r *runner.Record) bool { return r.Seed%2 == parity }
		other := base.Filter(func(r *runner.Record) bool { return !half(r) })
		rare := slices.DeleteFunc(slices.Clone(crosses), func(bin string) bool {
			return len(other) == 0 || stat.Median(costs(other, until, bin)).Value <= rareAfter
		})
		list = append(list, newContest(base.Filter(half), arm.Filter(half), until, rare))
	}
	return list
}
