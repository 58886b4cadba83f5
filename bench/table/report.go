package table

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/bench/stat"
	"github.com/ijongo/ijongo/bench/trial"
)

// A Report is what the tables are made of.
type Report struct {
	Base      string   // name of the arm that the others are compared with
	Arms      []string // in the order of the columns
	Budget    float64  // events of a campaign
	Campaigns []trial.Campaign
}

// A Chapter is one measure.
type Chapter struct {
	Text      string // tables
	Summaries []Summary
	Lines     []string // a summary of each arm
}

// A Summary is a ratio of an arm to the base.
type Summary struct {
	Measure   string
	Of        string // which faults or bins
	Arm       string
	Found     int `json:",omitempty"` // campaigns that found the fault, of Bugs
	Campaigns int `json:",omitempty"`
	Items     int // faults or bins that are compared
	Unfound   int `json:",omitempty"` // of these faults, those that the arm never found

	Events, CPU *stat.Interval `json:",omitempty"` // ratios; nil if there is nothing to compare

	Worst    string         `json:",omitempty"` // the fault with the least ratio in CPU time
	WorstCPU *stat.Interval `json:",omitempty"`
}

// subjects are the names of the subjects of a measure, in the order of the
// campaigns.
func (r *Report) subjects(measure string) (names []string) {
	for i := range r.Campaigns {
		if c := &r.Campaigns[i]; c.Measure == measure && !slices.Contains(names, c.Subject) {
			names = append(names, c.Subject)
		}
	}
	return names
}

// of returns the campaigns of an arm on a subject.
func (r *Report) of(measure, subject, arm string) (list []*trial.Campaign) {
	for i := range r.Campaigns {
		if c := &r.Campaigns[i]; c.Measure == measure && c.Subject == subject && c.Arm == arm {
			list = append(list, c)
		}
	}
	return list
}

// A unit is how cost is counted.
type unit struct {
	short  string
	of     func(trial.Cost) float64
	format func(float64) string
}

var (
	inEvents = unit{"events", func(c trial.Cost) float64 { return c.Events }, whole}
	inCPU    = unit{"s", func(c trial.Cost) float64 { return c.CPU }, number}
)

// interval returns nil if nothing is known.
func interval(i stat.Interval) *stat.Interval {
	if math.IsNaN(i.Value) || math.IsNaN(i.Low) || math.IsInf(i.Value, 0) {
		return nil
	}
	return &i
}

// ratio formats an interval for a table.
func ratio(i *stat.Interval) string {
	if i == nil {
		return "-"
	}
	return i.String() + doubt(i)
}

// doubt is a remark if there may be no difference.
func doubt(i *stat.Interval) string {
	if i.Includes(1) && !i.Point() {
		return " (may be 1)"
	}
	return ""
}

// line summarises an arm: its result, and the ratios.
func (r *Report) line(s Summary, what string) string {
	text, of := s.Arm+": "+what, " of "+r.Base
	for _, part := range []struct {
		ratio *stat.Interval
		in    string
	}{{s.Events, "events"}, {s.CPU, "CPU"}} {
		if part.ratio != nil {
			text += fmt.Sprintf(", %v%s in %s%s", *part.ratio, of, part.in, doubt(part.ratio))
			of = ""
		}
	}
	return text
}

// cost formats a cost, of which perhaps only a lower bound is known.
func (u unit) cost(c stat.Cost) string {
	switch {
	case math.IsNaN(c.Value):
		return "-"
	case c.Censored:
		return "over " + u.format(c.Value)
	}
	return u.format(c.Value)
}

func whole(x float64) string { return fmt.Sprintf("%.0f", x) }

// number formats a number with three digits that matter.
func number(x float64) string {
	switch {
	case x >= 100:
		return fmt.Sprintf("%.0f", x)
	case x >= 10:
		return fmt.Sprintf("%.1f", x)
	}
	return fmt.Sprintf("%.2f", x)
}

// row writes a line of a table.
func row(b *strings.Builder, fields ...string) {
	fmt.Fprintf(b, "| %s |\n", strings.Join(fields, " | "))
}

// head writes the heading of a table.
func head(b *strings.Builder, fields ...string) {
	row(b, fields...)
	b.WriteString("|" + strings.Repeat("---|", len(fields)) + "\n")
}
