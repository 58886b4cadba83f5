package figure

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/stat"
)

// A group is some sets of subjects that are summed up.
type group struct {
	name string
	sets []string
}

// groups returns one for each set of the subjects, and those of two sets that belong together.
func (r *report) groups() (list []group) {
	has := func(set string) bool {
		return slices.ContainsFunc(list, func(g group) bool { return g.name == set })
	}
	for _, s := range r.subjects {
		if !has(s.Set) && len(s.Bugs) > 0 {
			list = append(list, group{s.Set, []string{s.Set}})
		}
	}
	for _, g := range []group{{"hard", []string{Tuning, HeldOut}}, {"both", []string{Tuning, Apart}}} {
		if has(g.sets[0]) && has(g.sets[1]) {
			list = append(list, g)
		}
	}
	return list
}

// in returns the subjects of some sets.
func (r *report) in(sets ...string) []runner.Subject {
	return slices.DeleteFunc(slices.Clone(r.subjects), func(s runner.Subject) bool { return !slices.Contains(sets, s.Set) })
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

// bugNames returns the bugs that count in means.
func (r *report) bugNames(s *runner.Subject) (names []string) {
	for _, b := range s.Bugs {
		if !b.Ambiguous {
			names = append(names, b.Name)
		}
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
	return []*table{r.firstFinds(), r.stageTable(), r.totals(), r.bugSpeedups()}
}

func (r *report) firstFinds() *table {
	t := r.byArm("First finds: "+timesAre+".", "bug", "set")
	for _, s := range r.subjects {
		if s.Hidden {
			continue
		}
		for _, b := range s.Bugs {
			name := b.Name
			if b.Ambiguous {
				name += ", or another bug (in no mean)"
			}
			t.row(r.cells(&s, func(list runner.Records) string { return times(costs(list, ofBugs.until, b.Name)) }, name, s.Set)...)
		}
	}
	return t
}

func (r *report) stageTable() *table {
	t := r.byArm("Stages: the campaigns that reached each, their median CPU seconds and runs until the first time,\n"+
		"and the number and share of all runs that reached it.", "bug", "stage")
	for _, s := range r.subjects {
		if s.Hidden || s.Set == Fixed {
			continue
		}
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

func (r *report) tally(g group, c *Column, m measure) (t tally) {
	for _, s := range r.in(g.sets...) {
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
		for _, g := range r.groups() {
			for _, c := range r.columns {
				if n := r.tally(g, &c, m); n.tries > 0 {
					t.row(g.name, m.name, c.Name, outOf(n.withAny, n.all), outOf(n.withMost, n.all), outOf(n.finds, n.tries))
				}
			}
		}
	}
	return t
}

func outOf(some, all int) string { return fmt.Sprintf("%d of %d", some, all) }

func (r *report) bugSpeedups() *table {
	t := r.speedups()
	for _, m := range []measure{ofBugs, ofStages} {
		for _, g := range r.groups() {
			for _, c := range r.columns[1:] {
				var contests []contest
				for _, s := range r.in(g.sets...) {
					contests = append(contests, newContest(r.columns[0].of(&s), c.of(&s), m.until, m.names(r, &s)))
				}
				r.addSpeedup(t, g.name, m.name, c.Name, contests)
			}
		}
	}
	return t
}
