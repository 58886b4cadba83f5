package figure

import (
	"fmt"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/stat"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// in returns the subjects of a set.
func (r *report) in(set string) []runner.Subject {
	return ordered.Filter(r.subjects, func(s runner.Subject) bool { return s.Set == set })
}

// A measure is something that campaigns find: bugs, or stages.
type measure struct {
	name  string
	names func(*report, *runner.Subject) []string
	until untilFunc
}

var (
	ofBugs   = measure{"bugs", (*report).bugNames, (*runner.Record).UntilBug}
	ofStages = measure{"stages", (*report).stageNames, (*runner.Record).UntilStage}
)

func (r *report) bugNames(s *runner.Subject) (names []string) {
	for _, b := range s.Bugs {
		names = append(names, b.Name)
	}
	return names
}

func (r *report) stageNames(s *runner.Subject) (names []string) {
	for _, b := range s.Bugs {
		for _, stage := range r.stages[b.Stages] {
			names = append(names, stage.Name)
		}
	}
	return names
}

func (r *report) bugs() []*table {
	return []*table{r.firstFinds(), r.stageTable(), r.totals(), r.bugSpeedups(), r.funnels()}
}

func (r *report) firstFinds() *table {
	t := r.byArm("First finds: "+timesAre+".", "bug", "set")
	for _, s := range r.subjects {
		for _, b := range s.Bugs {
			t.row(r.cells(&s, func(list runner.Records) string { return times(costs(list, ofBugs.until, b.Name)) }, b.Name, s.Set)...)
		}
	}
	return t
}

func (r *report) stageTable() *table {
	t := r.byArm("Stages: the campaigns that reached each, their median CPU seconds and runs until the first time,\n"+
		"and the number and share of all runs that reached it.", "bug", "stage")
	for _, s := range r.subjects {
		for _, b := range s.Bugs {
			name := b.Name
			for _, stage := range r.stages[b.Stages] {
				t.row(r.cells(&s, func(list runner.Records) string { return stageCell(list, stage.Name) }, name, stage.Name)...)
				name = ""
			}
		}
	}
	return t
}

func stageCell(list runner.Records, stage string) string {
	var firsts []runner.Until // of the campaigns that reached it
	var reached, all uint64
	for _, r := range list {
		all += r.Spent.Runs
		if first := r.UntilStage(stage); !first.Censored {
			firsts, reached = append(firsts, first), reached+r.Stages[stage].Runs
		}
	}
	if len(firsts) == 0 {
		return fmt.Sprintf("0/%d; none of %d runs", len(list), all)
	}
	return fmt.Sprintf("%d/%d, %.1f s, run %.0f; %d (%.3g%%)",
		len(firsts), len(list), stat.Median(inCPU.of(firsts)).Value, stat.Median(inRuns.of(firsts)).Value, reached, 100*float64(reached)/float64(all))
}

// A tally counts some bugs or stages, and the campaigns that have looked for them.
type tally struct {
	all, withAny, withMost int // names; those found with any seed; those found with four seeds of five
	tries, finds           int
}

func (r *report) tally(set string, c *Column, m measure) (t tally) {
	for _, s := range r.in(set) {
		records := c.of(&s)
		for _, name := range m.names(r, &s) {
			n := finds(costs(records, m.until, name))
			t.all, t.tries, t.finds = t.all+1, t.tries+len(records), t.finds+n
			if n > 0 {
				t.withAny++
			}
			if n > 0 && 5*n >= 4*len(records) {
				t.withMost++
			}
		}
	}
	return t
}

func (r *report) totals() *table {
	t := newTable("Totals. A try is one campaign for one bug or stage.", "set", "of", "arm", "found with any seed", "with 4 seeds of 5", "tries with a find")
	for _, m := range []measure{ofBugs, ofStages} {
		for _, set := range r.Sets {
			for _, c := range r.columns {
				if n := r.tally(set, &c, m); n.tries > 0 {
					t.row(set, m.name, c.Name, outOf(n.withAny, n.all), outOf(n.withMost, n.all), outOf(n.finds, n.tries))
				}
			}
		}
	}
	return t
}

func outOf(some, all int) string { return fmt.Sprintf("%d of %d", some, all) }

// bugSpeedups has the geometric mean of the base's cost divided by each other arm's, for the bugs and the stages of
// each set.
func (r *report) bugSpeedups() *table {
	base := r.columns[0]
	title := fmt.Sprintf("Speedups over %s with 95%% intervals, on what either arm found. The restricted one counts the limit as\n"+
		"a find. The last column has how many only the arm found, and only the base.", base.Name)
	t := newTable(title, "set", "of", "arm", "compared", "in CPU time", "restricted", "in runs", "only")
	for _, m := range []measure{ofBugs, ofStages} {
		for _, set := range r.Sets {
			for _, c := range r.columns[1:] {
				var contests []contest
				for _, s := range r.in(set) {
					contests = append(contests, newContest(base.of(&s), c.of(&s), m.until, m.names(r, &s)))
				}
				if n := compared(contests); n > 0 {
					cpu, runs := inUnit(contests, inCPU), inUnit(contests, inRuns)
					onlyArm, onlyBase := only(contests)
					t.row(set, m.name, c.Name, n, stat.SpeedupOf(cpu, stat.PerFind), stat.SpeedupOf(cpu, restricted),
						stat.SpeedupOf(runs, stat.PerFind), fmt.Sprint(onlyArm, ", ", onlyBase))
				}
			}
		}
	}
	return t
}
