package figure

import (
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/stat"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// An untilFunc returns what a campaign has spent until a bug, stage or bin.
type untilFunc func(r *runner.Record, name string) runner.Until

// costs returns that cost of each campaign.
func costs(list runner.Records, until untilFunc, name string) (all []runner.Until) {
	for _, r := range list {
		all = append(all, until(&r, name))
	}
	return all
}

func finds(costs []runner.Until) (n int) {
	for _, c := range costs {
		if !c.Censored {
			n++
		}
	}
	return n
}

// A unit is how cost is counted.
type unit func(runner.Cost) float64

var (
	inCPU  unit = func(c runner.Cost) float64 { return c.CPU }
	inRuns unit = func(c runner.Cost) float64 { return float64(c.Runs) }
)

func (u unit) of(costs []runner.Until) (all []stat.Cost) {
	for _, c := range costs {
		all = append(all, stat.Cost{Value: u(c.Cost), Censored: c.Censored})
	}
	return all
}

// A contest is what some bugs, stages or bins of one subject have cost the campaigns of two arms.
type contest struct {
	subject string
	names   []string
	costs   [][2][]runner.Until // by name: of the base, and of the arm
}

// newContest keeps the names that either arm has found: of the others nothing is known.
func newContest(base, arm runner.Records, until untilFunc, names []string) (c contest) {
	if len(base) == 0 || len(arm) == 0 {
		return c
	}
	c.subject = base[0].Subject
	for _, name := range names {
		both := [2][]runner.Until{costs(base, until, name), costs(arm, until, name)}
		if finds(both[0])+finds(both[1]) > 0 {
			c.names, c.costs = append(c.names, name), append(c.costs, both)
		}
	}
	return c
}

// judgedContests compares each half of the seeds by the names that are chosen by their cost in the other half of the
// judge's seeds. The judge may be the base, whose bad luck would otherwise choose them, and count as the arm's merit.
func judgedContests(judge, base, arm runner.Records, until untilFunc, names []string, chosen func([]runner.Until) bool) (list []contest) {
	for parity := range uint64(2) {
		half := func(r *runner.Record) bool { return r.Seed%2 == parity }
		other := judge.Filter(func(r *runner.Record) bool { return !half(r) })
		some := ordered.Filter(names, func(name string) bool { return len(other) != 0 && chosen(costs(other, until, name)) })
		list = append(list, newContest(base.Filter(half), arm.Filter(half), until, some))
	}
	return list
}

// inUnit returns the contests that have a name, for package stat.
func inUnit(contests []contest, u unit) (all []stat.Contest) {
	for _, c := range contests {
		var s stat.Contest
		for _, both := range c.costs {
			s.Base, s.Arm = len(both[0]), len(both[1])
			s.Finds = append(s.Finds, [2][]stat.Cost{u.of(both[0]), u.of(both[1])})
		}
		if s.Finds != nil {
			all = append(all, s)
		}
	}
	return all
}

// restricted counts a campaign without a find as a find at its limit. It assumes nothing about
// later times, and so draws every ratio towards 1.
func restricted(costs []stat.Cost, picked []int) (mean float64) {
	for _, i := range picked {
		mean += costs[i].Value / float64(len(picked))
	}
	return mean
}

// only counts the names that the arm has found and the base has not, and the reverse.
func only(contests []contest) (arm, base int) {
	for _, c := range contests {
		for _, both := range c.costs {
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
