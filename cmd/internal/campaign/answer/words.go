package answer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mostNames bounds the names in a sentence.
const mostNames = 4

// Title names what the answer is about.
func (a *Answer) Title() string {
	switch {
	case a.Block != nil:
		return "the changed block " + a.Block.Place
	case a.Name == a.Tag:
		return "goal " + a.Tag
	case a.Suspicion:
		return fmt.Sprintf("goal %s (seq %s)", a.Tag, a.Name)
	}
	return fmt.Sprintf("goal %s (its other annotations)", a.Tag)
}

// Headline returns the answer with its title and its reason.
func (a *Answer) Headline() string { return fmt.Sprintf("%s: %s: %s", a.Title(), a.Answer, a.Reason()) }

// Reason returns the numbers behind the answer, as one sentence.
func (a *Answer) Reason() string {
	var parts []string
	switch a.Answer {
	case verdict.Breaks:
		parts = []string{a.breaks()}
	case verdict.BreaksAsKnown:
		parts = a.breaksAsKnown()
	case verdict.Held:
		parts = append([]string{a.passed()}, a.otherEnds("more ")...)
	case verdict.Undecided:
		parts = []string{a.undecided()}
	default:
		parts = []string{fmt.Sprintf("0 of %s %s", plural.Of(a.Runs, "run"), a.reachedIt())}
	}
	if a.Suspicion && a.Answer != verdict.Breaks && (a.Never || a.Answer == verdict.NotReached) {
		parts = append(parts, a.furthest())
	}
	if a.Answer != verdict.NotReached && len(a.Missed) > 0 {
		var names []string
		for _, m := range a.Missed {
			names = append(names, m.Text)
		}
		parts = append(parts, "but no run reached "+strings.Join(plural.Some(names, mostNames), ", "))
	}
	if a.Answer != verdict.Breaks && len(a.Failures) > 0 {
		parts = append(parts, a.otherFailure())
	}
	return strings.Join(parts, "; ")
}

func (a *Answer) reachedIt() string {
	if a.Never {
		return "put it to the test"
	}
	return "reached it"
}

func (a *Answer) passed() string {
	return fmt.Sprintf("%d of %s %s and passed%s", a.Passed, plural.Of(a.Runs, "run"), a.reachedIt(), WaysOf(a.Goal))
}

// Breaking returns the failures that need all stages.
func (a *Answer) Breaking() []Failure {
	return ordered.Filter(a.Failures, func(f Failure) bool { return f.Reached })
}

func (a *Answer) breaks() string {
	keys := ordered.Distinct(ordered.Map(a.Breaking(), func(f Failure) string { return f.Key }))
	return a.failsWith(keys)
}

func (a *Answer) breaksAsKnown() []string {
	if a.Never {
		return append([]string{a.passed()}, a.otherEnds("more ")...)
	}
	return []string{a.failsWith(a.Known)}
}

func (a *Answer) failsWith(keys []string) string {
	text := "a run that reached it fails with " + strings.Join(plural.Some(keys, mostNames), ", ")
	if a.Passed > 0 && !a.Never {
		text += fmt.Sprintf("; %s passed", plural.Of(a.Passed, "other"))
	}
	return text
}

// Lacked says what a failure of the search has lacked of the goal, as in "it fails X". It is "" if the failure breaks
// the goal.
func (a *Answer) Lacked(f Failure) string {
	switch {
	case f.Reached:
		return ""
	case f.Unknown:
		return "at an unknown stage of " + a.Title()
	case f.Stages < len(a.Stages):
		return fmt.Sprintf("without stage %d of %d of %s (%s)", f.Stages+1, len(a.Stages), a.Title(), a.Stages[f.Stages].Text)
	}
	return "without reaching " + a.Title()
}

func (a *Answer) undecided() string {
	switch lacks := Lacks(a.Goal); {
	case a.Passed > 0 && a.HasFailure:
		return a.passed() + ", but the search has a failure"
	case a.Passed > 0 && a.HasTooFewWays():
		return fmt.Sprintf("only %s %s and passed%s, and it asks for at least %d", plural.Of(a.Passed, "run"), a.reachedIt(), WaysOf(a.Goal), a.AtLeast)
	case a.Passed > 0:
		return a.passed() + ", but none of them had " + lacks
	case a.Ends.Known == a.Reached:
		return fmt.Sprintf("every run that %s ended in a known failure, or went past one: %d of %s", a.reachedIt(), a.Reached, plural.Of(a.Runs, "run"))
	}
	return fmt.Sprintf("no run that %s has passed: %s", a.reachedIt(), strings.Join(a.otherEnds(""), ", "))
}

// otherEnds counts the runs that have reached the goal and have not passed. The word follows each number.
func (a *Answer) otherEnds(word string) (parts []string) {
	add := func(runs uint64, fate string) {
		if runs > 0 {
			parts = append(parts, fmt.Sprintf("%d %s%s", runs, word, fate))
		}
	}
	add(a.Ends.Known, "met a known failure")
	add(a.Ends.Excused, "were excused, abandoned or not decided")
	add(a.Ends.Dropped, "had too many attempts to follow all")
	add(a.Ends.Late, "reached it only after a final check had read its data")
	add(a.Ends.Failed, "failed")
	return parts
}

// furthest says how far the runs have got along a suspicion.
func (a *Answer) furthest() string {
	passed := slices.IndexFunc(a.Stages, func(s Stage) bool { return s.Runs == 0 })
	switch passed {
	case 0:
		return fmt.Sprintf("none passed stage 1 of %d", len(a.Stages))
	case -1:
		passed = len(a.Stages)
	}
	return fmt.Sprintf("%d passed stage %d of %d", a.Stages[passed-1].Runs, passed, len(a.Stages))
}

// otherFailure says how far the first failure of a search had got, which does not break the goal.
func (a *Answer) otherFailure() string {
	switch f := a.Failures[0]; {
	case f.Unknown:
		return fmt.Sprintf("it is not known how far the run that fails with %s got", f.Key)
	case f.Needless && !a.Suspicion:
		return fmt.Sprintf("a run that reached it fails with %s, which fails without it too", f.Key)
	case a.Suspicion:
		return fmt.Sprintf("a run that had passed %d of %s fails with %s", f.Stages, plural.Of(len(a.Stages), "stage"), f.Key)
	default:
		return "a run that had not reached it fails with " + f.Key
	}
}

// SharedText says what the furthest runs have in common, or is "".
func (a *Answer) SharedText() string {
	if len(a.Shared) == 0 {
		return ""
	}
	var list []string
	unit := " of all runs"
	for _, t := range a.Shared {
		list, unit = append(list, fmt.Sprintf("%v (%d %%%s)", t, 100*t.Runs/a.Runs, unit)), ""
	}
	runs := "furthest runs"
	if a.Furthest == a.Reached && !a.Never {
		runs = "runs that reached it"
	}
	return fmt.Sprintf("all %d %s have %s", a.Furthest, runs, strings.Join(list, ", "))
}

// Advice returns what to do about the answer, and the reason. Both are "" if nothing is amiss.
func (a *Answer) Advice() (remedy, reason string) {
	blocked := a.Blocked()
	switch {
	case a.Answer == verdict.Breaks, a.Answer == verdict.BreaksAsKnown:
		return "", ""
	case a.Block != nil && a.Answer == verdict.NotReached:
		return reachBlock, a.Block.Why
	case a.Answer == verdict.Undecided:
		return a.decide(), a.undecided()
	case blocked != nil && a.Suspicion && a.Answer == verdict.NotReached:
		index := slices.IndexFunc(a.Stages, func(s Stage) bool { return s.Runs == 0 })
		return blocked.Remedy, fmt.Sprintf("at stage %d (%s), %s", index+1, blocked.Text, blocked.Cause)
	case blocked != nil && !a.Suspicion:
		return blocked.Remedy, fmt.Sprintf("at %s, %s", blocked.Text, blocked.Cause)
	case a.Answer == verdict.NotReached: // only runs that were not counted have reached it
		return "search longer", "no run that came to its end has reached it"
	}
	var flags []string
	for _, t := range a.Shared {
		if t.Kind == wire.TraitSetting && 2*a.Furthest < a.Runs {
			flags = append(flags, "-set", t.String())
		}
	}
	if flags == nil {
		return "", ""
	}
	return "search with " + quote.Shell(flags...), fmt.Sprintf("only %d of %s got so far, and all with these settings", a.Furthest, plural.Of(a.Runs, "run"))
}

// decide returns the remedy for the commonest reason why the runs that reach a goal do not count.
func (a *Answer) decide() string {
	switch missing := a.Bounds.Missing(); {
	case a.HasFailure:
		return "fix the failure, or accept it with -known"
	case a.Passed == 0 || a.HasTooFewWays():
	case len(missing.Faults) > 0:
		return "search longer with the default engine; if the system need not survive those faults, remove or shorten them in the harness"
	default:
		return "let the runs that reach it give that check something to judge"
	}
	switch e := a.Ends; max(e.Known, e.Excused, e.Dropped, e.Late, e.Passed) {
	case e.Passed:
		return "search longer"
	case e.Known:
		return "fix the known failure, or word the goal so that a run can reach it without that"
	case e.Excused:
		return "search longer with -goal, and see what the summary lists as excused, tolerated or not decided"
	case e.Late:
		return "let a client or an operation cause its last stage, so that the final checks come after it"
	}
	return "let its stages keep fewer values, or forbid a place that ends old attempts"
}

// Doubt returns why some answers keep a search from passing, and what to change. It is "" if they do not.
func Doubt(all []Answer) string {
	open := ordered.Filter(all, func(a Answer) bool { return a.IsOpen() })
	if len(open) == 0 {
		return ""
	}
	first := &open[0]
	if first.Block != nil { // blocks come last
		return quote.Line(blockDoubt(Blocks(open)))
	}
	fate := "was not reached"
	if first.Answer == verdict.Undecided {
		fate = "was not checked"
	}
	remedy, reason := first.Advice()
	text := fmt.Sprintf("%s %s: %s (%s)", first.Title(), fate, reason, remedy)
	var others []string
	for _, a := range open[1:] {
		if a.Block != nil {
			a.Name = a.Block.Lines()
		}
		others = append(others, a.Name)
	}
	if len(others) > 0 {
		text += "; also open: " + strings.Join(plural.Some(others, mostNames), ", ")
	}
	return quote.Line(text)
}
