package format

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/simulator/abi"
)

const longest = 160 // characters of a message

// A Text writes flakes for people.
type Text struct {
	W     io.Writer
	Again func(*flake.Flake) string // the command that runs the seed again
}

// Flakes writes a paragraph for each flake, ending with the command that reproduces
// it. Tests that fail without injected delays come first, then the others by shortest
// failing delay, and notes last.
func (t *Text) Flakes(list []*flake.Flake) error {
	var b strings.Builder
	for _, f := range sorted(list) {
		fmt.Fprintf(&b, "%-6s %s  %d of %d  %s\n", label(f), f.Name(), f.Failed, f.Runs, quote.Cut(f.Failure.String(), longest))
		for _, line := range explanation(f, t.Again) {
			fmt.Fprintf(&b, "       %s\n", line)
		}
	}
	_, err := io.WriteString(t.W, b.String())
	return err
}

func sorted(list []*flake.Flake) []*flake.Flake {
	return slices.SortedStableFunc(slices.Values(list), func(a, b *flake.Flake) int {
		isNote := func(f *flake.Flake) int { return min(len(f.Note), 1) }
		return cmp.Or(cmp.Compare(isNote(a), isNote(b)), cmp.Compare(rank[a.Kind], rank[b.Kind]), cmp.Compare(a.Late(), b.Late()))
	})
}

var rank = map[flake.Kind]int{flake.Racy: 0, flake.Flaky: 1, flake.Loose: 2, flake.Broken: 3, flake.Limit: 4}

func label(f *flake.Flake) string {
	if f.Note != "" {
		return "NOTE"
	}
	return string(f.Kind)
}

// explanation is what follows the first line of a flake.
func explanation(f *flake.Flake, again func(*flake.Flake) string) []string {
	var lines []string
	if e := f.FirstError; e != nil {
		in := ""
		if e.Test != f.Name() {
			in = ", in " + e.Test
		}
		lines = append(lines, fmt.Sprintf("first error%s: %s", in, quote.Cut(e.String(), longest)))
	}
	lines = append(lines, Why(f)...)
	if f.ChosenAt.Pos != "" {
		lines = append(lines, fmt.Sprintf("choice: made in %s", f.ChosenAt))
	}
	if len(f.Race) == 2 {
		lines = append(lines, fmt.Sprintf("race: %s runs before %s; in the other order the test passes", f.Race[0], f.Race[1]))
	}
	if f.ChangesFiles {
		lines = append(lines, "it changes files outside TMPDIR, and may fail on what an earlier run has left there (use t.TempDir)")
	}
	if f.Note != "" {
		lines = append(lines, "note: "+f.Note)
	}
	return append(lines, "again: "+again(f))
}

// Why says in a few lines on what it depends whether the test fails.
func Why(f *flake.Flake) []string {
	switch f.Kind {
	case flake.Racy:
		return []string{"fails without injected delays: " + cmp.Or(choices[f.Choice], "no decisive scheduling step was found")}
	case flake.Broken:
		if f.Plain == nil {
			return []string{"fails with every seed"}
		}
		return []string{"fails with every seed, and in plain go test: " + f.Plain.String()}
	case flake.Limit:
		if strings.Contains(f.Denied, abi.CalledByC) {
			return []string{"fails after a call was refused: " + f.Denied}
		}
		if f.Denied != "" {
			return []string{"fails after a child process was confined: " + f.Denied}
		}
		times := ""
		if f.PlainRuns > 1 {
			times = fmt.Sprintf(" (%s)", plural.Of(f.PlainRuns, "run"))
		}
		return []string{"fails with every seed, but passes in plain go test" + times + ": suspect the simulator"}
	case flake.Loose:
		return []string{unsure(f)}
	}
	var lines, causes []string
	if len(f.With) > 0 {
		lines = append(lines, company(f))
	}
	if f.Spins {
		lines = append(lines, "with fewer delays, a run did not end within -wall")
	}
	for _, c := range f.Conditions {
		causes = append(causes, c.Text)
	}
	for _, d := range f.Needed {
		causes = append(causes, Disturbance(d))
	}
	switch {
	case len(causes) == 0:
		return lines
	case len(causes) == 1:
		return append(lines, "cause: "+causes[0])
	case f.Rough:
		lines = append(lines, fmt.Sprintf("%d causes, not fully shrunk in the time allowed:", len(causes)))
	default:
		lines = append(lines, fmt.Sprintf("%d causes, all needed:", len(causes)))
	}
	for _, cause := range plural.Some(causes, 5) {
		lines = append(lines, "  "+cause)
	}
	return lines
}

// company names the other tests that a failure takes.
func company(f *flake.Flake) string {
	others := strings.Join(plural.Some(f.With, 5), ", ")
	if f.After {
		return "fails after " + others
	}
	return "fails in one process with " + others
}

// unsure says why there is no verdict.
func unsure(f *flake.Flake) string {
	switch {
	case f.Plain != nil && f.Plain.Outcome == flake.Killed:
		return "fails with every seed; plain go test was cut short too soon to compare (raise -wall)"
	case f.Plain != nil:
		return "fails with every seed; plain go test passes, or fails for another reason"
	case f.Failure.Outcome == flake.Killed:
		return "cut short before it could pass or fail (raise -wall, or see the stacks with the command below)"
	}
	return "this seed does not reproduce the run: " + loose(f)
}

var choices = map[flake.Choice]string{
	flake.Schedule: "it depends on the order of goroutines",
	flake.MapOrder: "it depends on the order of a map",
	flake.Select:   "it depends on which ready case a select takes, or which of two equal timers fires first",
	flake.Random:   "it depends on a random number",
}

// loose says what makes two runs with one seed differ.
func loose(f *flake.Flake) string {
	if len(f.Leaks) > 0 {
		return strings.Join(f.Leaks, ", ")
	}
	if s := f.Split; s != nil && s.One != nil && s.Other != nil {
		if s.One.Where == s.Other.Where {
			return fmt.Sprintf("two runs diverged before scheduling step %d, which resumes %s", s.One.Number, s.One.Where)
		}
		return fmt.Sprintf("scheduling step %d ran %s the first time and %s the second", s.One.Number, s.One.Where, s.Other.Where)
	}
	return "later runs were identical"
}

// Disturbance describes where, when and for how long a goroutine was delayed.
func Disturbance(d flake.Disturbance) string {
	if d.For == 0 {
		return fmt.Sprintf("%s is preempted at %s", d.Where, at(d.At))
	}
	return fmt.Sprintf("%s is delayed by %v at %s", d.Where, short(d.For), at(d.At))
}

func at(d time.Duration) string {
	if d < 10*time.Millisecond {
		return short(d).String()
	}
	return fmt.Sprintf("%.3f s", d.Seconds())
}

// short has three digits.
func short(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d/unit >= 1000 {
		unit *= 10
	}
	return d.Round(unit)
}

// Details writes what a flake's paragraph leaves out: the whole log, the stack
// of each delayed goroutine, and where a passing run diverges.
func (t *Text) Details(f *flake.Flake) error {
	var b strings.Builder
	b.WriteString(f.Log)
	for _, d := range f.Needed {
		fmt.Fprintf(&b, "\n%s\n", Disturbance(d))
		for _, call := range d.Stack {
			fmt.Fprintf(&b, "\t%s\n\t\t%s\n", call.Func, call.Pos)
		}
	}
	if p := f.Parts; p != nil {
		b.WriteString("\nThe log of the nearest passing run diverges here:\n")
		for _, part := range []struct {
			sign  string
			lines []string
		}{{" ", p.Before}, {"-", p.Passing}, {"+", p.Failing}} {
			for _, line := range part.lines {
				fmt.Fprintf(&b, "%s %s\n", part.sign, line)
			}
		}
	}
	b.WriteByte('\n')
	_, err := io.WriteString(t.W, b.String())
	return err
}

// Slacks writes a table of how much slower the machine may be, with the tests
// that fail first at the top.
func (t *Text) Slacks(list []*flake.Slack) error {
	w := tabwriter.NewWriter(t.W, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "SLACK\tTEST\tFAILS WITH") // an error comes back from Flush
	for _, s := range list {
		slack := fmt.Sprintf("%dx", s.Times)
		if s.Times == 0 {
			slack = fmt.Sprintf("over %dx", flake.MaxSlack)
		}
		fmt.Fprintf(w, "%s\t%s\t%s\n", slack, s.Test, s.Failure)
	}
	return w.Flush()
}
