package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// This file puts into words how far a goal has held.

// sortBounds gives the faults and checks an order that does not depend on the workers: the longest faults come first.
func sortBounds(b verdict.Bounds) verdict.Bounds {
	b.Faults = slices.SortedFunc(slices.Values(b.Faults), func(x, y verdict.FaultBound) int {
		return cmp.Or(cmp.Compare(y.Longest, x.Longest), cmp.Compare(x.Kind, y.Kind))
	})
	b.Checks = slices.SortedFunc(slices.Values(b.Checks), ordered.By(func(c verdict.CheckBound) string { return c.Name }))
	return b
}

// BoundsOf returns some lines on what the passing runs of a goal have had. There are none for a plain fuzz function,
// or if the goal breaks. One that breaks as known has them, because its exit code says that no further bug was found.
func BoundsOf(g verdict.Goal) (lines []string) {
	if g.Passed == 0 || g.Ways == 0 || g.Answer() == verdict.Breaks {
		return nil
	}
	b := sortBounds(g.Bounds)
	var felt, unfelt, checks []string
	for _, f := range b.Faults {
		switch {
		case f.Runs > 0 && f.Longest > 0:
			felt = append(felt, fmt.Sprintf("%s up to %v", f.Kind, rounded(f.Longest)))
		case f.Runs > 0:
			felt = append(felt, f.Kind)
		case f.Tried > 0 && f.Needed:
			unfelt = append(unfelt, f.Kind)
		}
	}
	lines = append(lines, "faults after the first stage: "+cmp.Or(strings.Join(felt, ", "), "none"))
	if len(unfelt) > 0 {
		lines = append(lines, "tried without an effect, or only in excused runs: "+strings.Join(unfelt, ", "))
	}
	if g.Never {
		return lines
	}
	for _, c := range b.Checks {
		if c.Runs > 0 {
			checks = append(checks, fmt.Sprintf("%q in %s", c.Name, plural.Of(c.Runs, "run")))
		}
	}
	return append(lines, "checks after the last stage: "+cmp.Or(strings.Join(checks, ", "), "only those in the code, such as annotations and panics"))
}

// rounded leaves a duration about three digits.
func rounded(d time.Duration) time.Duration {
	switch {
	case d >= time.Minute:
		return d.Round(time.Second)
	case d >= time.Second:
		return d.Round(100 * time.Millisecond)
	}
	return max(d.Round(time.Millisecond), time.Millisecond)
}

// Lacks says which faults and checks a goal has not had, as in "no passing run has had X". It is "" if there are none.
func Lacks(g verdict.Goal) string {
	missing := sortBounds(g.Bounds).Missing()
	var faults, checks, parts []string
	for _, f := range missing.Faults {
		if f.IsTooShort() {
			faults = append(faults, fmt.Sprintf("%s for %v", f.Kind, f.Limit))
		} else {
			faults = append(faults, f.Kind)
		}
	}
	for _, c := range missing.Checks {
		checks = append(checks, fmt.Sprintf("%q", c.Name))
	}
	if faults != nil {
		parts = append(parts, strings.Join(faults, ", ")+" after the first stage")
	}
	if checks != nil {
		parts = append(parts, "the check "+strings.Join(checks, ", ")+" after the last stage")
	}
	return strings.Join(parts, ", or ")
}

// WaysOf says on how many ways the passing runs have reached a goal, as the end of a sentence about them. It is "" if
// each has its own.
func WaysOf(g verdict.Goal) string {
	switch {
	case g.Ways == 0 || g.Ways >= g.Passed:
		return ""
	case g.Ways == 1:
		return ", all on the same way"
	case g.Ways >= funnel.MostWays:
		return fmt.Sprintf(", on at least %d different ways", g.Ways)
	}
	return fmt.Sprintf(", on %d different ways", g.Ways)
}
