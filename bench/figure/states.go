package figure

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/stat"
)

// The figures in this file have one subject.

// toy has the time for each length of the combination. A campaign on the longest measures them
// all: it is the same as one on a shorter combination until that lock would open.
func (r *report) toy() []*table {
	s, t := &r.subjects[0], r.byArm("Steps of the lock: "+timesAre+".", "steps")
	for n := 1; n <= lockSteps; n++ {
		until := func(c *runner.Record, _ string) runner.Until { return opens(c, n) }
		t.row(r.cells(s, func(list runner.Records) string { return times(costs(list, until, "")) }, n)...)
	}
	t.row(r.cells(s, slowestOpening, "slowest seed")...)
	return []*table{t, r.bugSpeedups()}
}

// opens is the time until n steps were taken: until the window of the next one, or the failure.
func opens(r *runner.Record, n int) runner.Until {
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
	return fmt.Sprintf("%.1f", slices.MaxFunc(all, func(a, b runner.Until) int { return cmp.Compare(a.CPU, b.CPU) }).CPU)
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
func bestAt(list runner.Records, name string, cpu float64) (values []stat.Cost) {
	for _, r := range list {
		values = append(values, stat.Cost{Value: r.BestAt(name, cpu)})
	}
	return values
}

// depth compares the best values of each max.
func (r *report) depth() []*table {
	at, base := r.commonTime(), r.columns[0]
	title := fmt.Sprintf("Best value of each max: the median at the end and after %.0f CPU seconds, and the mean at the end\ndivided by that of %s.", at, base.Name)
	t, names := newTable(title, "max", "arm", "at the end", "in equal time", "ratio"), map[string][]runner.Level{}
	for _, c := range r.columns {
		for _, one := range c.Records {
			maps.Copy(names, one.Best)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		theirs := bestAt(base.Records, name, math.Inf(1))
		for i, c := range r.columns {
			mine, ratio := bestAt(c.Records, name, math.Inf(1)), "1"
			if i > 0 {
				ratio = stat.Bootstrap(func(pick stat.Pick) float64 {
					return stat.PerFind(mine, pick(len(mine))) / stat.PerFind(theirs, pick(len(theirs)))
				}).String()
			}
			if len(mine) > 0 {
				t.row(name, c.Name, stat.Median(mine).Value, stat.Median(bestAt(c.Records, name, at)).Value, ratio)
			}
		}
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
	until := func(c *runner.Record, name string) runner.Until { return c.UntilLevel(name, level) }
	for _, c := range r.columns[1:] {
		r.addSpeedup(speedups, s.Set, fmt.Sprint(level, " edges"), c.Name, []contest{newContest(base, c.Records, until, []string{runner.Edges})})
	}
	return []*table{t, speedups}
}

// bins returns the tables that compare each arm by the rare bins of its goal, or of all goals. Only the
// bins whose names match a pattern count.
func bins(pattern string, isRare threshold) func(*report) []*table {
	counts := regexp.MustCompile(pattern)
	return func(r *report) []*table {
		base, speedups := r.columns[0], r.speedups()
		speedups.title += fmt.Sprintf("\nA bin is rare if the other half of the seeds of %s needs %v. That takes two seeds.", base.Name, isRare)
		hit := newTable("Bins that any campaign has hit.", "arm", "bins", "hit by "+base.Name+" alone")
		for i, c := range r.columns {
			mine, either := binsOf(c.Records, counts, c.Goal), binsOf(slices.Concat(base.Records, c.Records), counts, c.Goal)
			hit.row(c.Name, len(mine), len(either)-len(mine))
			if i > 0 {
				contests := splitContests(base.Records, c.Records, (*runner.Record).UntilBin, either, isRare.exceeded)
				r.addSpeedup(speedups, cmp.Or(c.Goal, "all goals"), "rare bins", c.Name, contests)
			}
		}
		return []*table{hit, speedups}
	}
}

// binsOf returns the bins of a goal, or of any, that match a pattern and that some campaigns have hit.
func binsOf(list runner.Records, counts *regexp.Regexp, goal string) []string {
	hit := map[string]runner.Cost{}
	for _, r := range list {
		maps.Copy(hit, r.Bins)
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(hit)), func(bin string) bool {
		return goal != "" && !strings.HasPrefix(bin, goal+": ") || !counts.MatchString(bin)
	})
}
