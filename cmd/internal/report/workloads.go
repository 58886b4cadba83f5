package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// viewLines says which answers some runs have compared. w may be nil.
func viewLines(w *wire.Workloads, runs uint64) []string {
	if w == nil || w.Views == nil {
		return nil
	}
	v := w.Views
	var changes []string
	for _, c := range v.Changes {
		changes = append(changes, fmt.Sprintf("%s %d", c.Name, c.Runs))
	}
	masks := fmt.Sprintf("views have %s masked in %s", plural.Of(len(v.Masks), "field"), v.File)
	if v.Unsaved != "" {
		masks = fmt.Sprintf("the masks are not saved in %s: %s", v.File, v.Unsaved)
	}
	if v.Runs == 0 {
		return append([]string{masks}, learntLines(v)...)
	}
	return append([]string{
		fmt.Sprintf("views in %s: %s", inRuns(v.Runs, runs), strings.Join(changes, ", ")),
		comparedText(v),
		masks,
	}, learntLines(v)...)
}

// learntLines names the masks and refusals that some runs have learnt. A bug may hide behind each.
func learntLines(v *wire.Views) (lines []string) {
	if v.Learnt && len(v.Masks) > 0 {
		lines = append(lines, "learnt as noise: "+strings.Join(plural.Some(v.Masks, 20), ", "))
	}
	if v.Learnt && len(v.Refusals) > 0 {
		lines = append(lines, fmt.Sprintf("learnt as refusals, after which views ask another machine: %q", v.Refusals))
	}
	return lines
}

// allowedLines says what was excused or tolerated in some runs that have no account. w may be nil.
func allowedLines(w *wire.Workloads, runs uint64) (lines []string) {
	for _, n := range cmp.Or(w, new(wire.Workloads)).Allowed {
		how := "tolerated"
		if strings.HasPrefix(n.Key, wire.ExcusedRecovery) {
			how = "excused"
		}
		lines = append(lines, fmt.Sprintf("%s in %s: %s", how, inRuns(n.Runs, runs), n.Key))
	}
	return lines
}

// comparedText says which answers some views have compared.
func comparedText(v *wire.Views) string {
	what := plural.Of(len(v.Fields), "field")
	switch {
	case len(v.Fields) == 0 && len(v.Masks) > 0:
		return "views have compared no data outside the masks (check the masks, and list further methods that read in Reads of calls.Client)"
	case len(v.Fields) == 0:
		return "views have compared no data, since no method that is known to read has returned any (list the methods that read in Reads of calls.Client)"
	case v.Partial:
		what = "only a part of the answers"
	}
	return fmt.Sprintf("views compare %s of %s: %s", what, plural.Of(len(v.Methods), "method"), strings.Join(v.Methods, ", "))
}

// noteLines says what some runs have compared, and what they have seen that has not failed them. w may be nil.
func noteLines(w *wire.Workloads, runs uint64) (lines []string) {
	if w == nil {
		return nil
	}
	lines = viewLines(w, runs)
	for _, n := range w.Notes {
		lines = append(lines, fmt.Sprintf("in %s %s", inRuns(n.Runs, runs), n.Text))
	}
	return lines
}

// undecided says how many of some runs were not decided, and what to change. w may be nil.
func undecided(w *wire.Workloads, runs uint64) []string {
	if w == nil || w.Undecided == 0 {
		return nil
	}
	return []string{inRuns(w.Undecided, runs) + " not decided: " + w.Why}
}

// Caveat returns lines on the runs of a pass that were not decided or have notes, or "".
func Caveat(w *wire.Workloads, runs int) string {
	n := uint64(runs)
	return doc.Text(func(d *doc.Document) { d.List(slices.Concat(noteLines(w, n), allowedLines(w, n), undecided(w, n))...) })
}

// inRuns says "3 of 10 runs". The count of all runs may lag behind.
func inRuns(n, runs uint64) string { return fmt.Sprint(n, " of ", plural.Of(max(runs, n), "run")) }
