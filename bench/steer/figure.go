package steer

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/bench/stat"
)

// A Figure is one measurement, with its defaults.
type Figure struct {
	Sets  []string // of its subjects
	Arms  []string // the first is the base
	Limit time.Duration
	print func(*report)
}

// Figures are the measurements by name.
var Figures = map[string]Figure{
	"toy":    {[]string{Toy}, []string{Random, Blind, Default}, 3 * time.Minute, (*report).toy},
	"bugs":   {[]string{Tuning, HeldOut, Shallow, Further, Fixed}, []string{Random, Blind, Default}, 5 * time.Minute, (*report).bugs},
	"depth":  {[]string{Depth}, []string{Random, Default}, 5 * time.Minute, (*report).depth},
	"goals":  {[]string{Goals}, []string{Default, goalArm + "election", goalArm + "recovery", goalArm + "membership"}, 5 * time.Minute, (*report).goals},
	"bins":   {[]string{Goals}, []string{Random, Default}, 5 * time.Minute, (*report).bins},
	"api":    {[]string{API}, []string{Random, Default}, 5 * time.Minute, (*report).bugs},
	"field":  {[]string{Field}, []string{Random, Default}, 2 * time.Minute, (*report).bugs},
	"recent": {[]string{Recent}, []string{Faults, Default}, 15 * time.Minute, (*report).bugs},
}

// A report is Markdown about records.
type report struct {
	strings.Builder
	Records
	subjects []Subject
	arms     []string
}

// Report returns the tables of the figure.
func (f Figure) Report(subjects []Subject, records Records) string {
	if len(records) == 0 {
		return "No campaign has been measured.\n"
	}
	r := &report{Records: records, subjects: subjects, arms: f.Arms}
	f.print(r)
	r.origins()
	return r.String()
}

// table begins a table, after a paragraph.
func (r *report) table(paragraph string, columns ...string) {
	if r.Len() > 0 {
		r.WriteString("\n")
	}
	fmt.Fprintf(r, "%s\n\n| %s |\n|%s\n", paragraph, strings.Join(columns, " | "), strings.Repeat("---|", len(columns)))
}

func (r *report) row(cells ...any) {
	for _, c := range cells {
		fmt.Fprintf(r, "| %v ", c)
	}
	r.WriteString("|\n")
}

// times is a cell with the median cost, and how many campaigns had a find.
func times(costs []stat.Cost) string {
	if len(costs) == 0 {
		return "-"
	}
	m, over := stat.Median(costs), ""
	if m.Censored {
		over = "over "
	}
	return fmt.Sprintf("%s%.1f (%d/%d)", over, m.Value, finds(costs), len(costs))
}

const timesAre = "median CPU seconds, and campaigns that got there"

// toy has the time for each length of the combination. A campaign on the longest measures them
// all: it is the same as one on a shorter combination until that lock would open.
func (r *report) toy() {
	r.table("Steps of the lock: "+timesAre+".", slices.Concat([]string{"steps"}, r.arms)...)
	for n := 1; n <= lockSteps; n++ {
		cells := []any{n}
		for _, arm := range r.arms {
			cells = append(cells, times(r.of(r.subjects[0].Name, arm).each(func(c *Record) stat.Cost { return opens(c, n) })))
		}
		r.row(cells...)
	}
	cells := []any{"slowest seed"}
	for _, arm := range r.arms {
		cell := "-"
		if costs := r.of(r.subjects[0].Name, arm).costs(lockOpens); len(costs) > 0 && finds(costs) == len(costs) {
			cell = fmt.Sprintf("%.1f", slices.MaxFunc(costs, byValue).Value)
		}
		cells = append(cells, cell)
	}
	r.row(cells...)
}

func byValue(a, b stat.Cost) int { return cmp.Compare(a.Value, b.Value) }

// opens is the time until n steps were taken: until the window of the next one, or the failure.
func opens(r *Record, n int) stat.Cost {
	if c := r.reach("step", float64(n+1)); !c.Censored {
		return c
	}
	return r.cost(lockOpens)
}

// groups are the rows of the summary of bugs.
var groups = []struct {
	name string
	sets []string
}{
	{"hard", []string{Tuning, HeldOut}},
	{"hard, tuning half", []string{Tuning}},
	{"hard, held-out half", []string{HeldOut}},
	{"shallow", []string{Shallow}},
	{"further", []string{Further}},
	{"of the client API", []string{API}},
	{"recent", []string{Recent}},
	{"of the field trial", []string{Field}},
}

func (r *report) bugs() {
	r.table("First finds: "+timesAre+".", slices.Concat([]string{"bug", "set"}, r.arms)...)
	for _, s := range r.subjects {
		for _, b := range s.Bugs {
			cells := []any{b.Name, s.Set}
			if b.Ambiguous {
				cells[0] = b.Name + ", or another bug (in no mean)"
			}
			for _, arm := range r.arms {
				cells = append(cells, times(r.of(s.Name, arm).costs(b.Name)))
			}
			r.row(cells...)
		}
	}
	r.speedups("bugs")
	for _, g := range groups {
		for _, arm := range r.arms[1:] {
			r.speedupRow(g.name, arm, r.bugContests(g.sets, arm))
		}
	}
}

func (r *report) bugContests(sets []string, arm string) (list []contest) {
	for _, s := range r.subjects {
		var names []string
		for _, b := range s.Bugs {
			if !b.Ambiguous {
				names = append(names, b.Name)
			}
		}
		if slices.Contains(sets, s.Set) {
			list = append(list, newContest(r.of(s.Name, r.arms[0]), r.of(s.Name, arm), names))
		}
	}
	return list
}

// speedups begins a table of speedups.
func (r *report) speedups(what string) {
	r.table(fmt.Sprintf("Speedup over %s, on the %s that either arm found. The restricted one counts the limit as a find.", r.arms[0], what),
		what, "arm", "compared", "speedup", "restricted", "found by the arm alone", "by "+r.arms[0]+" alone")
}

func (r *report) speedupRow(name, arm string, contests []contest) {
	if n := compared(contests); n > 0 {
		mine, theirs := only(contests)
		r.row(name, arm, n, speedup(contests, stat.PerFind), speedup(contests, restricted), mine, theirs)
	}
}

// depth compares the best terms at the time that every campaign had.
func (r *report) depth() {
	at := math.Inf(1)
	for _, c := range r.Records {
		at = min(at, c.CPU)
	}
	terms := func(arm string) []stat.Cost {
		return r.of(r.subjects[0].Name, arm).each(func(c *Record) stat.Cost { return stat.Cost{Value: c.best("term", at)} })
	}
	r.table(fmt.Sprintf("Best term after %.0f CPU seconds.", at), "arm", "by seed", "mean / that of "+r.arms[0])
	base := terms(r.arms[0])
	for i, arm := range r.arms {
		mine, ratio := terms(arm), "1"
		if i > 0 {
			ratio = stat.Bootstrap(func(pick stat.Pick) float64 {
				return stat.MeanOf(mine, pick(len(mine))).Value / stat.MeanOf(base, pick(len(base))).Value
			}).String()
		}
		var values []string
		for _, c := range mine {
			values = append(values, fmt.Sprint(c.Value))
		}
		r.row(arm, strings.Join(values, ", "), ratio)
	}
}

// rareAfter is the median of CPU seconds beyond which a bin is rare.
const rareAfter = 15

func (r *report) goals() {
	r.speedups("rare bins")
	subject := r.subjects[0].Name
	for _, arm := range r.arms[1:] {
		goal := strings.TrimPrefix(arm, goalArm)
		r.speedupRow(goal, arm, rareContests(r.of(subject, r.arms[0]), r.of(subject, arm), goal))
	}
	r.defineRare()
}

// bins compares the arms by the rare bins of all goals.
func (r *report) bins() {
	r.speedups("rare bins")
	subject := r.subjects[0].Name
	for _, arm := range r.arms[1:] {
		r.speedupRow("all", arm, rareContests(r.of(subject, r.arms[0]), r.of(subject, arm), ""))
	}
	r.defineRare()
}

func (r *report) defineRare() {
	fmt.Fprintf(r, "\nA bin is rare if the other half of the seeds of %s needs over %d s in the median. That takes two seeds.\n", r.arms[0], rareAfter)
}

// rareContests compares each half of the seeds by the bins of a goal, or of any, that are rare in the
// base's other half. Otherwise the base's bad luck would select the bins, and count as the arm's merit.
func rareContests(base, arm Records, goal string) (list []contest) {
	hit := map[string]float64{}
	for _, r := range slices.Concat(base, arm) {
		maps.Copy(hit, r.First)
	}
	for parity := range uint64(2) {
		half := func(r *Record) bool { return r.Seed%2 == parity }
		other := base.filter(func(r *Record) bool { return !half(r) })
		rare := slices.DeleteFunc(slices.Sorted(maps.Keys(hit)), func(bin string) bool {
			return goal != "" && !strings.HasPrefix(bin, goal+":") || len(other) == 0 || stat.Median(other.costs(bin)).Value <= rareAfter
		})
		list = append(list, newContest(base.filter(half), arm.filter(half), rare))
	}
	return list
}

// origins says where the records of each arm come from, and how far their times can be trusted.
func (r *report) origins() {
	r.table("All processes used more than the search was charged, mostly for confirming failures.",
		"arm", "campaigns", "CPU s charged", "used", "runs per CPU s", "commits", "machines")
	for _, arm := range r.arms {
		var charged, used, runs float64
		commits, machines := map[string]bool{}, map[string]bool{}
		mine := r.filter(func(c *Record) bool { return c.Arm == arm })
		for _, c := range mine {
			charged, used, runs = charged+c.Charged, used+c.Used, runs+float64(c.Runs)
			commits[c.Commit], machines[c.Machine] = true, true
		}
		if len(mine) > 0 {
			r.row(arm, len(mine), math.Round(charged), math.Round(used), fmt.Sprintf("%.1f", runs/charged), keys(commits), keys(machines))
		}
	}
	for _, c := range r.Records {
		for _, note := range c.Notes {
			fmt.Fprintf(r, "\nNot counted (%s, %s, seed %d): %s.\n", c.Subject, c.Arm, c.Seed, note)
		}
	}
}

func keys(set map[string]bool) string { return strings.Join(slices.Sorted(maps.Keys(set)), "; ") }
