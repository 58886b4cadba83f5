package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/figure"
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A measurement is one figure, or a part of it.
type measurement struct {
	figure.Figure
	runner runner.Runner
	only   *regexp.Regexp
	cpu    time.Duration
	first  uint64
	seeds  int

	base, from, save string
	report           bool
}

// measureFigure returns the command of a figure. It runs the campaigns that its directory lacks, and
// prints the tables.
func measureFigure(f figure.Figure) func(*flag.FlagSet) action {
	return func(flags *flag.FlagSet) action {
		m := &measurement{Figure: f, only: onlyFlag(flags, "leave out subjects whose names do not match `REGEXP`")}
		m.runner.Log = os.Stderr
		flags.StringVar(&m.runner.Dir, "dir", ".ijongo/search", "keep builds, records and finds in `DIR`")
		flags.IntVar(&m.runner.Parallel, "j", 2, "run `N` campaigns at once")
		flags.DurationVar(&m.cpu, "cpu", time.Duration(f.Limit.CPU*float64(time.Second)), "end a campaign after `D` of CPU time; 0 is no limit")
		flags.Uint64Var(&m.Limit.Runs, "runs", f.Limit.Runs, "end a campaign after `N` runs; 0 is no limit")
		flags.IntVar(&m.seeds, "seeds", cmp.Or(f.Seeds, 5), "run `N` seeds")
		flags.Uint64Var(&m.first, "first", 1001, "begin with seed `N`; smaller ones are for tuning")
		listFlag(flags, &m.Arms, "arms", "run the arms in `LIST`; ARM@N begins with seed N instead", describeArms())
		listFlag(flags, &m.Sets, "sets", "run the subjects of the sets in `LIST`", "there are "+strings.Join(slices.Concat(f.Sets, f.Optional), ", "))
		flags.StringVar(&m.base, "base", "", "compare with `ARM`, which is not run unless it is among -arms (default the first of those)")
		flags.StringVar(&m.from, "from", "", "take the records of the base from `FILE`, which -save has written")
		flags.StringVar(&m.save, "save", "", "write the records of -arms to `FILE`")
		flags.BoolVar(&m.report, "report", false, "run nothing, and print the latest records")
		return func(ctx context.Context, _ string) error {
			m.Limit.CPU = m.cpu.Seconds()
			if flags.NArg() > 0 || m.seeds < 1 || m.runner.Parallel < 1 || m.cpu < 0 || m.Limit == (runner.Cost{}) {
				return errors.New("search takes only flags after the figure; -seeds, -j and a limit must be positive")
			}
			if m.save != "" && modfiles.Same(m.save, m.from) {
				return fmt.Errorf("-save %s would replace the base (name another file)", m.save)
			}
			return m.measure(ctx, slices.Concat(f.Sets, f.Optional))
		}
	}
}

// listFlag declares a flag for words with commas between them. The default is the list.
func listFlag(flags *flag.FlagSet, list *[]string, name, usage, choices string) {
	flags.Func(name, fmt.Sprintf("%s (default %s)\n%s", usage, strings.Join(*list, ","), choices), func(text string) error {
		*list = strings.Split(text, ",")
		if len(ordered.Distinct(*list)) < len(*list) {
			return errors.New("a word is repeated")
		}
		return nil
	})
}

func describeArms() string {
	var lines []string
	for _, a := range runner.Arms {
		lines = append(lines, fmt.Sprintf("%-16s %s", a.Name, a.About))
	}
	return strings.Join(lines, "\n")
}

// An entrant is an arm with its seeds.
type entrant struct {
	label string // ARM or ARM@N
	runner.Arm
	first uint64
}

func (m *measurement) entrant(label string) (e entrant, err error) {
	name, seed, hasSeed := strings.Cut(label, "@")
	e = entrant{label: label, first: m.first}
	if hasSeed {
		if e.first, err = strconv.ParseUint(seed, 10, 64); err != nil {
			return e, fmt.Errorf("%s: no seed after the @ (write %s@2001)", label, name)
		}
	}
	e.Arm, err = runner.ArmNamed(name)
	return e, err
}

// column returns the records of an entrant on some subjects.
func (m *measurement) column(e entrant, subjects []runner.Subject, all runner.Records) figure.Column {
	return figure.Column{Name: e.label, Goal: e.Goal, Records: all.Filter(func(r *runner.Record) bool {
		selected := slices.ContainsFunc(subjects, func(s runner.Subject) bool { return s.Has(r) })
		return selected && r.Arm == e.Name && e.first <= r.Seed && r.Seed < e.first+uint64(m.seeds)
	})}
}

// subjects returns those that the flags select.
func (m *measurement) subjects(ctx context.Context, sets []string) ([]runner.Subject, error) {
	for _, set := range m.Sets {
		if !slices.Contains(sets, set) {
			return nil, fmt.Errorf("-sets: no set %q (there are %s)", set, strings.Join(sets, ", "))
		}
	}
	var names []string
	chosen, err := m.Subjects(ctx, m.runner.Dir, func(s *runner.Subject) bool {
		inSets := slices.Contains(m.Sets, s.Set)
		if inSets {
			names = append(names, s.Name)
		}
		return inSets && m.only.MatchString(s.Name)
	})
	if err == nil && len(chosen) == 0 {
		err = fmt.Errorf("-sets and -only select no subject (the sets have: %s)", strings.Join(names, "; "))
	}
	return chosen, err
}

// measure prints what it has, also after an error of a campaign.
func (m *measurement) measure(ctx context.Context, sets []string) error {
	subjects, err := m.subjects(ctx, sets)
	if err != nil {
		return err
	}
	entrants := make([]entrant, len(m.Arms))
	for i, label := range m.Arms {
		if entrants[i], err = m.entrant(label); err != nil {
			return fmt.Errorf("-arms: %w", err)
		}
	}
	columns, err := m.storedBase(subjects)
	if err != nil {
		return err
	}
	records, failed := m.records(ctx, subjects, entrants)
	var measured runner.Records
	for _, e := range entrants {
		c := m.column(e, subjects, records)
		measured = append(measured, c.Records...)
		if e.label == m.base && m.from == "" {
			columns = slices.Insert(columns, 0, c)
		} else {
			columns = append(columns, c)
		}
	}
	text, err := m.Report(subjects, columns)
	fmt.Print(text)
	if err := errors.Join(failed, err, figure.CheckControls(subjects, columns)); err != nil || m.save == "" {
		return err
	}
	return save(m.save, measured)
}

// storedBase returns the column of the base if that is not to be measured, or else none.
func (m *measurement) storedBase(subjects []runner.Subject) ([]figure.Column, error) {
	m.base = cmp.Or(m.base, m.Arms[0])
	if m.from == "" && slices.Contains(m.Arms, m.base) {
		return nil, nil
	}
	e, err := m.entrant(m.base)
	if err != nil {
		return nil, fmt.Errorf("-base: %w", err)
	}
	file := cmp.Or(m.from, m.runner.Results())
	records, err := runner.Load(file)
	if err != nil {
		return nil, err
	}
	c := m.column(e, subjects, records.Latest(m.Limit.CPU))
	if len(c.Records) == 0 {
		return nil, fmt.Errorf("%s has no record of %s on these subjects, with a seed from %d (add it to -arms, or write %s@SEED)", file, e.Name, e.first, e.Name)
	}
	c.Name += ", stored"
	return []figure.Column{c}, nil
}

// records runs the campaigns, or with -report reads the latest ones. The seeds are outermost and the
// arms innermost, so that a measurement that is stopped early is balanced.
func (m *measurement) records(ctx context.Context, subjects []runner.Subject, entrants []entrant) (runner.Records, error) {
	if m.report {
		records, err := runner.Load(m.runner.Results())
		return records.Latest(m.Limit.CPU), err
	}
	var jobs []runner.Job
	for n := range uint64(m.seeds) {
		hasJob := map[[2]string]bool{} // by subject and entrant; several subjects may share a campaign
		for _, s := range subjects {
			for _, e := range entrants {
				if !e.Fits(&s) {
					continue
				}
				searched := e.Searches(s)
				if key := [2]string{searched.Name, e.label}; !hasJob[key] {
					hasJob[key] = true
					jobs = append(jobs, runner.Job{Subject: searched, Arm: e.Arm, Seed: e.first + n, Limit: m.LimitOf(e.Name)})
				}
			}
		}
	}
	if len(jobs) == 0 {
		return nil, errors.New("no arm can search these subjects (choose other -arms)")
	}
	o := here(ctx)
	m.runner.Commit, m.runner.Machine = o.Commit, o.Machine
	records, err := m.runner.Run(ctx, jobs)
	if ctx.Err() != nil {
		err = errors.New("interrupted (the same command resumes)")
	}
	return records.Latest(m.Limit.CPU), err
}

func save(file string, records runner.Records) error {
	if len(records) == 0 {
		return fmt.Errorf("there is no record to save, so %s stays as it is (leave out -report, or select other seeds)", file)
	}
	text, err := records.Encode()
	if err != nil {
		return err
	}
	return wholefile.Write(file, text, 0o644)
}
