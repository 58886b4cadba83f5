package explain

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// takeSuspects adds what the diagnosis has found by comparing runs, given the run that the report shows.
func (r *Report) takeSuspects(shown *wire.Played) {
	const mostMoments = 2
	d := r.Diagnosis
	r.Shared, r.Failing, r.Passing = d.Suspects, d.Sample.Failing, d.Sample.Passing
	r.OtherRun = !d.Sample.IsOwnRun && (shown == nil || d.Sample.Hash != shown.Hash)
	r.NearRun = r.OtherRun && shown != nil && slices.EqualFunc(d.Sample.Acted, shown.Acted, withinDrift)
	steps := ordered.Filter(d.Needed, func(i int) bool { return edit.IsFault(r.Scenario.Steps[i]) })
	if len(steps) == 0 {
		steps = []int{-1} // the moments at which machines end by themselves
	}
	moments := slices.DeleteFunc(d.Sample.Moments, func(m trait.Moment) bool { return len(m.Last) == 0 || !slices.Contains(steps, m.Step) })
	r.Moments = moments[max(0, len(moments)-mostMoments):]
}

// MainSuspects returns the suspects that add to the cause, the most relevant first.
func (r *Report) MainSuspects() (main []trait.Shared) {
	rest := slices.DeleteFunc(slices.Clone(r.Shared), func(s trait.Shared) bool { return s.Observed() || r.isInCause(s) })
	for _, fits := range []func(trait.Shared) bool{
		func(s trait.Shared) bool { return r.isNear(s) && (s.Kind == trait.Error || s.Likeliest) },
		func(s trait.Shared) bool { return r.isNear(s) && len(main) < 3 }, // a call has many statements
		func(s trait.Shared) bool { return s.Likeliest },
		func(s trait.Shared) bool { return s.Kind == trait.Error },
		func(s trait.Shared) bool { return s.Func != "" },
	} {
		for _, s := range rest {
			if fits(s) && !slices.ContainsFunc(main, func(m trait.Shared) bool { return m.Trait == s.Trait }) {
				main = append(main, s)
			}
		}
	}
	return main
}

// isNear reports whether a suspect is in the failing operation's own request, names a value that the failure is
// about, or is in a function that has handled that value.
func (r *Report) isNear(s trait.Shared) bool {
	for _, l := range r.Lives {
		if slices.Contains(strings.FieldsFunc(s.Printed, func(c rune) bool { return strings.ContainsRune(" \"':=,", c) }), l.Value) {
			return true
		}
		for _, e := range l.Events {
			if e.Machine == s.Machine && s.IsIn(trait.Shorten(e.Callers)) {
				return true
			}
		}
	}
	return s.Own
}

// isInCause reports whether a suspect only repeats a confirmed cause, or a machine's last words.
func (r *Report) isInCause(s trait.Shared) bool {
	isAt := func(p experiment.Place) bool {
		return len(p.Stack) > 0 && p.Stack[0].Pos == s.Pos && len(s.Onward) == 0
	}
	if d := r.Diagnosis; d != nil && d.LastWords != nil && isAt(*d.LastWords) {
		return true
	}
	anywhere := func(c experiment.Cause) bool { return c.Kind == experiment.Restart }
	if s.Kind == trait.Stack && r.Diagnosis != nil && slices.ContainsFunc(r.Diagnosis.Causes, anywhere) {
		return true // it is only where an experiment has put the crash
	}
	return slices.ContainsFunc(r.Diagnosis.Confirmed(), func(c experiment.Cause) bool {
		return c.Kind == experiment.Crash && s.Kind == trait.Stack || slices.ContainsFunc(c.Places, isAt)
	})
}
