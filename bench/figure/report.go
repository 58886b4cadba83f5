package figure

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/stat"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Column is the campaigns of one arm.
type Column struct {
	Name    string
	Goal    string // of the arm, or ""
	Records runner.Records
}

// of returns the campaigns on one subject.
func (c *Column) of(s *runner.Subject) runner.Records {
	return c.Records.Filter(s.Has)
}

// A report is about some columns, of which the first is the base.
type report struct {
	*Figure
	subjects []runner.Subject
	columns  []Column
	stages   map[string][]runner.Stage // by file
}

// Report returns the tables of the figure.
func (f *Figure) Report(subjects []runner.Subject, columns []Column) (string, error) {
	r := &report{Figure: f, subjects: subjects, columns: columns, stages: map[string][]runner.Stage{}}
	if !slices.ContainsFunc(columns, func(c Column) bool { return len(c.Records) > 0 }) {
		return "No campaign has been measured.\n", nil
	}
	if err := r.readStages(); err != nil {
		return "", err
	}
	parts := ordered.Map(append(f.tables(r), r.origins(), r.surprises()), (*table).String)
	parts = append(parts, r.warnings()...)
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "\n"), nil
}

func (r *report) readStages() (err error) {
	for _, s := range r.subjects {
		for _, b := range s.Bugs {
			if b.Stages == "" {
				continue
			}
			if r.stages[b.Stages], err = runner.ReadStages(b.Stages); err != nil {
				return err
			}
		}
	}
	return nil
}

// byArm begins a table with some columns, and one for each arm.
func (r *report) byArm(title string, first ...string) *table {
	for _, c := range r.columns {
		first = append(first, c.Name)
	}
	return newTable(title, first...)
}

// cells returns some cells, and one for each arm's campaigns on a subject.
func (r *report) cells(s *runner.Subject, cell func(runner.Records) string, first ...any) []any {
	for _, c := range r.columns {
		if records := c.of(s); len(records) > 0 {
			first = append(first, cell(records))
		} else {
			first = append(first, "-")
		}
	}
	return first
}

// times is a cell with the median cost, and how many campaigns had a find.
func times(costs []runner.Until) string {
	m, over := stat.Median(inCPU.of(costs)), ""
	if m.Censored {
		over = "over "
	}
	return fmt.Sprintf("%s%.1f (%d/%d)", over, m.Value, finds(costs), len(costs))
}

const timesAre = "median CPU seconds, and campaigns that got there"

// origins says where the records of each arm come from, and how far their times can be trusted.
func (r *report) origins() *table {
	t := newTable("The campaigns. All their processes use more time than the search is charged, mostly to confirm failures.",
		"arm", "campaigns", "limit", "CPU s charged", "used", "runs per CPU s", "commit", "machine")
	for _, c := range r.columns {
		var charged, used, runs float64
		for _, one := range c.Records {
			charged, used, runs = charged+one.Charged, used+one.Used, runs+float64(one.Spent.Runs)
		}
		if len(c.Records) > 0 {
			t.row(c.Name, len(c.Records), distinct(c.Records, limitOf), math.Round(charged), math.Round(used), fmt.Sprintf("%.1f", runs/charged),
				distinct(c.Records, commitOf), distinct(c.Records, machineOf))
		}
	}
	return t
}

func commitOf(r *runner.Record) string  { return r.Commit }
func machineOf(r *runner.Record) string { return r.Machine }

func limitOf(r *runner.Record) string {
	var parts []string
	if r.Limit.CPU > 0 {
		parts = append(parts, fmt.Sprintf("%g s", r.Limit.CPU))
	}
	if r.Limit.Runs > 0 {
		parts = append(parts, plural.Of(r.Limit.Runs, "run"))
	}
	return strings.Join(parts, " or ")
}

// distinct lists the values that a field has in some records.
func distinct(records runner.Records, field func(*runner.Record) string) string {
	values := ordered.Map(records, func(r runner.Record) string { return field(&r) })
	return strings.Join(ordered.Distinct(values), "; ")
}

// surprises lists the failures that were credited to no bug. Many campaigns may meet the same one, which gets one row.
func (r *report) surprises() *table {
	t := newTable("Failures that count as no find. The directory finds has the first timeline of each.",
		"subject", "failure", "campaigns", "the first of them")
	campaigns := map[string]map[string][]string{} // by subject and failure
	for _, c := range r.columns {
		for _, one := range c.Records {
			if campaigns[one.Subject] == nil {
				campaigns[one.Subject] = map[string][]string{}
			}
			for _, text := range surprisesOf(&one) {
				campaigns[one.Subject][text] = append(campaigns[one.Subject][text], fmt.Sprintf("%s, seed %d", c.Name, one.Seed))
			}
		}
	}
	for _, subject := range slices.Sorted(maps.Keys(campaigns)) {
		for _, text := range slices.Sorted(maps.Keys(campaigns[subject])) {
			met := campaigns[subject][text]
			t.row(subject, text, len(met), met[0])
		}
	}
	return t
}

func surprisesOf(r *runner.Record) (texts []string) {
	for _, o := range r.Others {
		texts = append(texts, o.Key)
	}
	return append(texts, r.Notes...)
}

// CheckControls returns an error if a campaign has had a failure on a harness without its bugs.
func CheckControls(subjects []runner.Subject, columns []Column) error {
	failed := 0
	for _, s := range subjects {
		for _, c := range columns {
			if s.Set == Fixed {
				failed += len(c.of(&s).Filter(func(r *runner.Record) bool { return len(r.Bugs)+len(surprisesOf(r)) > 0 }))
			}
		}
	}
	if failed > 0 {
		return fmt.Errorf("a harness without bugs has failed in %s (correct the harness)", plural.Of(failed, "campaign"))
	}
	return nil
}
