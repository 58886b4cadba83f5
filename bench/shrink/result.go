package shrink

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Result is what a command has made of a failure.
type Result struct {
	Commit, Machine string

	Unmeasured string `json:",omitempty"` // why the input does not show the bug with this command
	Reseeded   bool   `json:",omitempty"` // the input shows it only with another seed than its own

	Limit, CPU    float64 // seconds
	Interrupted   bool
	Before, After Size
	Rate          Rate
	Edited        *Rate `json:",omitempty"` // with the added log line; nil if Rate is too low already

	Passes []shrink.Pass `json:",omitempty"`
}

// A Size is the length of a scenario.
type Size struct {
	Steps int // waits included
	Waits int
}

func sizeOf(s *scenario.Scenario) Size {
	size := Size{Steps: len(s.Steps)}
	for _, step := range s.Steps {
		if step.Verb == scenario.Wait {
			size.Waits++
		}
	}
	return size
}

func (s Size) String() string {
	if s.Waits == 0 {
		return fmt.Sprint(s.Steps)
	}
	return fmt.Sprintf("%d (%d)", s.Steps, s.Waits)
}

// A Rate is a number of the [Seeds] fresh seeds.
type Rate struct {
	Same  int // show the bug
	Alike int // fail in the same way, whether their timelines show the bug or not
}

func (r Rate) String() string {
	if r.Alike == r.Same {
		return fmt.Sprint(r.Same)
	}
	return fmt.Sprintf("%d (%d)", r.Same, r.Alike)
}

// What makes a result good.
const (
	mostSteps = 6
	leastRate = Seeds / 2
)

func (r *Result) good() bool {
	return r.Unmeasured == "" && r.CPU <= r.Limit && r.After.Steps <= mostSteps && r.Edited != nil && min(r.Rate.Same, r.Edited.Same) >= leastRate
}

// String has the cells of a result in a table.
func (r *Result) String() string {
	if r == nil || r.Unmeasured != "" {
		return "- | - | -"
	}
	cpu := fmt.Sprintf("%.0f", r.CPU)
	if r.Interrupted {
		cpu += ", interrupted"
	}
	steps := fmt.Sprintf("%v to %v", r.Before, r.After)
	if r.good() {
		steps = "**" + steps + "**"
	}
	seeds := r.Rate.String()
	if r.Edited != nil {
		seeds += ", " + r.Edited.String()
	}
	return fmt.Sprintf("%s | %s | %s", steps, seeds, cpu)
}

// A Column is the results of one command, by the names of the failures.
type Column struct {
	Name    string
	Results map[string]*Result
}

// Table returns Markdown that compares commands on some failures.
func Table(failures []Failure, columns []Column) string {
	var b strings.Builder
	fmt.Fprintf(&b, "Steps (of which waits) before and after shrinking. Of %d fresh seeds, those that show the bug (that fail alike,\n"+
		"for any cause); if those are %d or more, the same with an added log line.\n\n| failure |", Seeds, leastRate)
	for _, c := range columns {
		fmt.Fprintf(&b, " %s: steps | seeds | CPU s |", c.Name)
	}
	fmt.Fprintf(&b, "\n|%s\n", strings.Repeat("---|", 1+3*len(columns)))
	for _, f := range failures {
		fmt.Fprintf(&b, "| %s |", f.Name)
		for _, c := range columns {
			fmt.Fprintf(&b, " %v |", c.Results[f.Name])
		}
		b.WriteString("\n")
	}
	for _, c := range columns {
		c.summarize(&b, failures)
		c.sumPasses(&b)
	}
	return b.String()
}

// summarize counts the good results, and lists what the cells do not say.
func (c Column) summarize(b *strings.Builder, failures []Failure) {
	var good, measured int
	var notes, origins []string
	for _, f := range failures {
		r := c.Results[f.Name]
		if note := r.note(); note != "" {
			notes = append(notes, fmt.Sprintf("- %s: %s.\n", f.Name, note))
		}
		if r == nil || r.Unmeasured != "" {
			continue
		}
		if measured++; r.good() {
			good++
		}
		origins = append(origins, fmt.Sprintf("%s, %s, limit %.0f s", r.Commit, r.Machine, r.Limit))
	}
	slices.Sort(origins)
	fmt.Fprintf(b, "\n%s: %d of %d measured failures end within the limit with at most %d steps, and at least %d seeds both times (%s).\n%s",
		c.Name, good, measured, mostSteps, leastRate, strings.Join(slices.Compact(origins), "; "), strings.Join(notes, ""))
}

// sumPasses lists what each pass of the shrinker has cost and gained, over all failures.
func (c Column) sumPasses(b *strings.Builder) {
	runs, better := map[string]int{}, map[string]int{}
	for _, r := range c.Results {
		for _, p := range r.Passes {
			runs[p.Name] += p.Runs
			better[p.Name] += p.Better
		}
	}
	for _, name := range slices.Sorted(maps.Keys(runs)) {
		fmt.Fprintf(b, "%6d runs, %3d better results: %s\n", runs[name], better[name], name)
	}
}

func (r *Result) note() string {
	switch {
	case r == nil:
		return "not run"
	case r.Unmeasured != "":
		return "not measured, as " + r.Unmeasured
	case r.Reseeded:
		return "the input fails only with another seed than its own"
	}
	return ""
}
