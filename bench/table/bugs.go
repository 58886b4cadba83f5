package table

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/bench/stat"
	"github.com/ijongo/ijongo/bench/trial"
)

// A fault is deep, or very deep, if the median cost of the base exceeds these
// numbers of events.
const (
	deep     = 200_000
	veryDeep = 4_000_000
)

// The classes.
const (
	all        = "all"
	isEasy     = "easy"
	isDeep     = "deep"
	isVeryDeep = "very deep"
)

var classes = []string{isEasy, isDeep, isVeryDeep}

// class is that of a fault, by the campaigns of the base. If they do not find it,
// the budget is the lower bound. Without campaigns there is no class.
func class(base []*trial.Campaign) string {
	switch m := stat.Median(costs(base, inEvents)); {
	case m.Value > veryDeep || m.Censored && m.Value >= veryDeep:
		return isVeryDeep
	case m.Value > deep || m.Censored:
		return isDeep
	case m.Value <= deep:
		return isEasy
	}
	return ""
}

func (r *Report) class(subject string) string { return class(r.of(trial.Bugs, subject, r.Base)) }

func costs(campaigns []*trial.Campaign, u unit) (list []stat.Cost) {
	for _, c := range campaigns {
		list = append(list, stat.Cost{Value: u.of(c.Cost), Censored: !c.Found})
	}
	return list
}

func found(campaigns []*trial.Campaign) (n int) {
	for _, c := range campaigns {
		if c.Found {
			n++
		}
	}
	return n
}

// Bugs is the chapter on faults.
func (r *Report) Bugs() Chapter {
	c := Chapter{Summaries: r.sumsOfBugs()}
	c.Text = r.bugTables(c.Summaries)
	for _, s := range c.Summaries {
		if s.Of == all {
			c.Lines = append(c.Lines, r.line(s, fmt.Sprintf("found %d of %d", s.Found, s.Campaigns)))
		}
	}
	return c
}

// sumsOfBugs has for each arm a summary of all faults, and of each class.
func (r *Report) sumsOfBugs() (list []Summary) {
	subjects := r.subjects(trial.Bugs)
	in := map[string][]string{all: subjects}
	for _, s := range subjects {
		in[r.class(s)] = append(in[r.class(s)], s)
	}
	for _, arm := range r.Arms {
		for _, class := range append([]string{all}, classes...) {
			if len(in[class]) > 0 {
				list = append(list, r.sumBugs(class, in[class], arm))
			}
		}
	}
	return list
}

func (r *Report) sumBugs(of string, subjects []string, arm string) Summary {
	s := Summary{Measure: trial.Bugs, Of: of, Arm: arm}
	for _, name := range subjects {
		mine := r.of(trial.Bugs, name, arm)
		s.Found, s.Campaigns = s.Found+found(mine), s.Campaigns+len(mine)
	}
	if arm == r.Base {
		return s
	}
	pairs := r.pairs(of, arm)
	faults := map[string]int{} // finds
	for _, p := range pairs {
		faults[p.fault] += found(p.mine)
	}
	for _, finds := range faults {
		s.Items++
		if finds == 0 {
			s.Unfound++
		}
	}
	s.Events, s.CPU = bugRatio(pairs, inEvents), bugRatio(pairs, inCPU)
	s.Worst, s.WorstCPU = r.worst(subjects, arm)
	return s
}

// worst returns the fault on which the arm loses most CPU time, by all seeds.
func (r *Report) worst(subjects []string, arm string) (fault string, least *stat.Interval) {
	for _, p := range r.pairs(all, arm) {
		if !slices.Contains(subjects, p.fault) {
			continue
		}
		if i := bugRatio([]pair{p}, inCPU); i != nil && (least == nil || i.Value < least.Value) {
			fault, least = p.fault, i
		}
	}
	return fault, least
}

// A pair is the campaigns of the base and of another arm on one fault.
type pair struct {
	fault      string
	base, mine []*trial.Campaign
}

// pairs are those on the faults of a class, if either arm has found the fault.
// Half of the base's campaigns decide on the class, and the campaigns with the
// other seeds are compared. With the same seeds for both, a fault would be deep
// because the base had bad luck, and the arm would get the credit for that.
func (r *Report) pairs(of, arm string) (list []pair) {
	for _, name := range r.subjects(trial.Bugs) {
		base, mine := r.of(trial.Bugs, name, r.Base), r.of(trial.Bugs, name, arm)
		compared := []pair{{name, base, mine}}
		if of != all {
			compared = nil
			b, m := halves(base), halves(mine)
			for i := range b {
				if class(b[i]) == of {
					compared = append(compared, pair{name, b[1-i], m[1-i]})
				}
			}
		}
		for _, p := range compared {
			if found(p.base)+found(p.mine) > 0 {
				list = append(list, p)
			}
		}
	}
	return list
}

// halves are the campaigns with even and with odd seeds. If there is only one
// kind, both halves are all campaigns.
func halves(campaigns []*trial.Campaign) (half [2][]*trial.Campaign) {
	for _, c := range campaigns {
		half[c.Seed%2] = append(half[c.Seed%2], c)
	}
	if len(half[0]) == 0 || len(half[1]) == 0 {
		return [2][]*trial.Campaign{campaigns, campaigns}
	}
	return half
}

// bugRatio is the geometric mean, over all pairs, of the base's mean cost of a
// find divided by that of the arm. The campaigns of each pair are drawn separately.
func bugRatio(pairs []pair, u unit) *stat.Interval {
	var contests []stat.Contest
	for _, p := range pairs {
		both := [2][]stat.Cost{costs(p.base, u), costs(p.mine, u)}
		if len(both[0]) == 0 || len(both[1]) == 0 || stat.Mean(both[1]).Value == 0 {
			return nil // no campaigns, or none that counts this unit
		}
		contests = append(contests, stat.Contest{Base: len(p.base), Arm: len(p.mine), Finds: [][2][]stat.Cost{both}})
	}
	return interval(stat.Bootstrap(stat.Speedup(contests, stat.PerFind)))
}

// bugTables has a table of the finds of each arm, and one of the ratios.
func (r *Report) bugTables(list []Summary) string {
	var b strings.Builder
	fmt.Fprintf(&b, "### Bugs\n\nFound with how many of the seeds; median events and CPU-seconds to the find, with 95 %% intervals.\n"+
		"At most %s events per campaign.\n\n", whole(r.Budget))
	head(&b, append([]string{"fault", "class"}, r.Arms...)...)
	for _, name := range r.subjects(trial.Bugs) {
		fields := []string{name, r.class(name)}
		for _, arm := range r.Arms {
			fields = append(fields, bugField(r.of(trial.Bugs, name, arm)))
		}
		row(&b, fields...)
	}
	fmt.Fprintf(&b, "\nCost of %s divided by that of the arm: above 1 the arm is better. It is the geometric mean over the faults that either\n"+
		"has found. In a class, half of the seeds are compared, and the other half decides on the class. An arm that never found a\n"+
		"fault is credited with half a find.\n\n", r.Base)
	head(&b, "arm", "faults", "found", "compared", "never found", "in events", "in CPU", "worst fault in CPU")
	for _, s := range list {
		row(&b, s.Arm, s.Of, fmt.Sprintf("%d of %d", s.Found, s.Campaigns), fmt.Sprint(s.Items), fmt.Sprint(s.Unfound), ratio(s.Events), ratio(s.CPU),
			strings.TrimSpace(s.Worst+" "+ratio(s.WorstCPU)))
	}
	return b.String()
}

func bugField(campaigns []*trial.Campaign) string {
	if len(campaigns) == 0 {
		return "-"
	}
	text := fmt.Sprintf("%d/%d", found(campaigns), len(campaigns))
	for _, u := range []unit{inEvents, inCPU} {
		if all := costs(campaigns, u); stat.Mean(all).Value > 0 {
			text += ", " + u.cost(stat.Median(all))
			if low, high := stat.MedianInterval(all); low != high {
				text += fmt.Sprintf(" [%s, %s]", u.cost(low), u.cost(high))
			}
			text += " " + u.short
		}
	}
	return text
}
