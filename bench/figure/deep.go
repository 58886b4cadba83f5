package figure

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/deep"
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/stat"
)

// The tables of package deep divide their bugs into these sets, and into Tuning and Shallow.
const (
	Reported = "reported" // the half of the bugs on which the search is not tuned
	Figure8  = "figure8"  // the bug of Figure 8 in the Raft paper, on which it is
	Spare    = "spare"    // bugs that were not chosen for any other set
)

// deepPrefix begins the name of the build of a library of package deep.
const deepPrefix = "deep-"

// deepSubjects lists a subject for each bug in a table of package deep. Their builds get directories from plantDeep.
func deepSubjects(table string) func() ([]runner.Subject, error) {
	return func() (list []runner.Subject, err error) {
		if os.Getenv(deep.Variable) != "" {
			return nil, fmt.Errorf("$%s would replace the bug of every subject (unset it)", deep.Variable)
		}
		bugs, err := deep.Bugs(".", table)
		for _, b := range bugs {
			s := deepSubject(b, deepPrefix)
			if b.InSimulator {
				s.Specialized = new(deepSubject(b, "deep-simulator-"))
			}
			list = append(list, s)
		}
		return list, err
	}
}

func deepSubject(b deep.Bug, buildPrefix string) runner.Subject {
	s := runner.Subject{
		Name:     b.Library.Name + ": " + b.Name,
		Set:      b.Set,
		Build:    runner.Build{Name: buildPrefix + b.Library.Name},
		Test:     b.Library.Test,
		Settings: strings.Fields(b.Settings),
		Bugs:     []runner.Bug{{Name: b.Name, Failure: cmp.Or(b.Failure, "."), Evidence: b.Evidence}},
		Others:   true,
		Plain:    !b.Library.Goroutines,
	}
	if b.HasRule {
		s.Env = []string{deep.Variable + "=" + b.Name}
		s.ControlEnv = []string{deep.Variable + "=none"}
	}
	return s
}

// plantDeep makes a new copy below dir of each library that the subjects need.
func plantDeep(ctx context.Context, dir string, subjects []runner.Subject) error {
	libraries, err := deep.Libraries(".")
	for _, l := range libraries {
		name := deepPrefix + l.Name
		needsCopy := func(s runner.Subject) bool { return s.Build.Name == name }
		if !slices.ContainsFunc(subjects, needsCopy) {
			continue
		}
		copied := filepath.Join(dir, "copies", name)
		if err := os.RemoveAll(copied); err != nil {
			return err
		}
		harness, err := l.Plant(ctx, ".", copied)
		if err != nil {
			return fmt.Errorf("copying %s: %w", l.Name, err)
		}
		for i, s := range subjects {
			if !needsCopy(s) {
				continue
			}
			subjects[i].Build.Dir = harness
			for _, variant := range []*runner.Subject{s.Shared, s.Aimed} {
				if variant != nil {
					variant.Build.Dir = harness
				}
			}
			if s.Specialized != nil {
				s.Specialized.Build.Dir = filepath.Join(copied, deep.SimulatorDir)
			}
		}
	}
	return err
}

// deep returns a table with a row for each bug, and a column for each arm, which is a configuration of the search.
// After each set of bugs comes a row with the speedups over the base.
func (r *report) deep() []*table {
	t := r.byArm("CPU seconds for a find, and campaigns with a find. A speedup is the geometric mean over the bugs that the arm\n"+
		"or the base has found, with its 95% interval and the number of those bugs.", "bug")
	for _, set := range r.Sets {
		subjects := r.in(set)
		if len(subjects) == 0 {
			continue
		}
		for _, s := range subjects {
			cell := func(list runner.Records) string { return costOfFind(costs(list, ofBugs.until, s.Bugs[0].Name)) }
			t.row(r.cells(&s, cell, s.Name)...)
		}
		base := r.bestBase(subjects)
		speedups := []any{"speedup over " + base.Name + ", " + set}
		for _, c := range r.columns {
			contests := r.deepContests(subjects, base, c)
			switch {
			case c.Name == base.Name:
				speedups = append(speedups, 1)
			case compared(contests) == 0:
				speedups = append(speedups, "-")
			default:
				speedups = append(speedups, fmt.Sprintf("%v of %d", speedupInCPU(contests), compared(contests)))
			}
		}
		t.row(speedups...)
	}
	return []*table{t, r.funnels()}
}

// bestBase returns the first column. If that is a random search, it returns the fastest random search on the subjects.
func (r *report) bestBase(subjects []runner.Subject) Column {
	isRandom := func(c Column) bool { return c.Name == runner.Random || c.Name == runner.Swarm }
	base := r.columns[0]
	for _, c := range r.columns[1:] {
		if isRandom(base) && isRandom(c) && speedupInCPU(r.deepContests(subjects, base, c)).Value > 1 {
			base = c
		}
	}
	return base
}

func speedupInCPU(contests []contest) stat.Interval {
	return stat.SpeedupOf(inUnit(contests, inCPU), stat.PerFind)
}

// costOfFind formats the CPU time of all campaigns divided by the number of finds, as in "1.25 (8/10)".
// If no campaign has found the bug, it gives the total as a lower bound.
func costOfFind(costs []runner.Until) string {
	var cpu float64
	for _, c := range costs {
		cpu += c.CPU
	}
	n := finds(costs)
	if n == 0 {
		return fmt.Sprintf("over %.0f (0/%d)", cpu, len(costs))
	}
	return fmt.Sprintf("%.2f (%d/%d)", cpu/float64(n), n, len(costs))
}

// deepContests compares an arm with a base. The base is cut off at the arm's limit, because an arm without a find would
// otherwise seem faster than a base that has searched for longer.
func (r *report) deepContests(subjects []runner.Subject, base, arm Column) (contests []contest) {
	for _, s := range subjects {
		if records := arm.of(&s); len(records) > 0 {
			baseRecords := base.of(&s).Latest(records[0].Limit.CPU)
			contests = append(contests, newContest(baseRecords, records, ofBugs.until, r.bugNames(&s)))
		}
	}
	return contests
}
