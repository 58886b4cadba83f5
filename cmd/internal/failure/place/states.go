package place

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/runtime/tool/neighbor/clusters"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// followState finds replacements for a trigger that names an annotation, such as "when role = Leader".
func (v *Survey) followState() clusters.Fate {
	state := v.trigger.Name
	if function, ok := strings.CutPrefix(state, probe.FuncPrefix); ok {
		return v.followSite(nameOf(function), "")
	}
	if v.isViolation() {
		return violationIsGone()
	}
	visits := ordered.Filter(v.visited.States(), func(r wire.Record) bool { return v.awaits(r.Name) })
	if len(visits) > 0 {
		return v.followVisited(visits)
	}
	if v.isLostStage() {
		return violationIsGone()
	}
	for _, a := range v.harness.Annotations {
		if a.StateName() == state {
			return v.followUnvisited(a)
		}
	}
	// The name of a generated annotation includes its function, as in "kv.open#2" or "kv.open: n++".
	function := cmp.Or(revision.NumberedPlace(state), revision.NamedPlace(state))
	if function != "" {
		return v.followFunction(nameOf(function))
	}
	return v.followRenamed()
}

// violationIsGone returns the result for a step that waits for code that must be unreachable, or for a stage that a
// fix has made impossible. A correct program never gets there, so the step is left out.
func violationIsGone() clusters.Fate { return clusters.Fate{Needless: true, Removed: true} }

// followVisited follows an annotation that the run has visited, although the trigger has not come.
func (v *Survey) followVisited(visits []wire.Record) clusters.Fate {
	awaitsAnyValue := v.trigger.Value == ""
	hasAwaitedValue := func(r wire.Record) bool { return r.Text == v.trigger.Value }
	if awaitsAnyValue || slices.ContainsFunc(visits, hasAwaitedValue) {
		return v.atEarlierVisits()
	}
	// The awaited value is gone or renamed, so the values that did occur replace it.
	return clusters.Fate{Triggers: v.atStates(visits), Replacements: len(visits), Removed: true}
}

// awaits reports whether the trigger names a state, with or without its group.
func (v *Survey) awaits(state string) bool {
	return state == v.trigger.Name || strings.HasSuffix(state, "."+v.trigger.Name)
}

// isViolation reports whether the visit that the trigger waits for is the failure that the scenario expects.
func (v *Survey) isViolation() bool {
	check, _, _ := strings.Cut(v.scenario.Expect, ", ")
	return check == string(probe.VerbUnreachable)+" "+v.trigger.Name
}

// isLostStage reports whether the trigger is a stage such as "votesTwice/3", which a fix may have made impossible. The
// run has to pass the first stages of that suspicion, and to miss the next one narrowly unless that is the last.
func (v *Survey) isLostStage() bool {
	name, number, _ := strings.Cut(v.trigger.Name, "/")
	awaited, err := strconv.Atoi(number)
	i := slices.IndexFunc(v.harness.Items, func(item probe.Item) bool { return item.IsSuspicion() && item.Name == name })
	if err != nil || i < 0 {
		return false
	}
	isVisited := func(format string, stage int) bool {
		state := fmt.Sprintf(format, name, stage)
		return slices.ContainsFunc(v.records, func(r wire.Record) bool { return r.Name == state })
	}
	lost, last := 1, len(v.harness.Items[i].Stages())
	for isVisited("%s/%d", lost) {
		lost++
	}
	return 1 < lost && lost <= awaited && awaited <= last && (lost == last || isVisited("near(%s/%d)", lost))
}

// followUnvisited follows an annotation that the program has, and that the run has not visited.
func (v *Survey) followUnvisited(a probe.Annotation) clusters.Fate {
	if a.Verb == probe.VerbUnreachable {
		return violationIsGone()
	}
	source := v.program.At(a.Pos)
	if source == nil { // the function around the annotation is unknown, so there is no place to try
		return cannotPass(nil)
	}
	enclosing := v.lookUp(nameOf(source.Name))
	result := v.atSitesOf(enclosing)

	// A fix may rightly make a bad state unreachable. But if the annotation marks work, such as a compaction, a run
	// without that work tests nothing. An annotation is taken to mark work if it has no expression, stands just before
	// a call, and is awaited before any fault.
	followsFault := slices.ContainsFunc(v.scenario.Steps[:v.step], edit.IsFault)
	marksWork := a.Expr == "" && precedesCall(source, a) && !followsFault
	if !enclosing.ran || marksWork {
		return cannotPass(result.Triggers)
	}
	// If the step has no other place to act, it can be left out, provided that an earlier fault still tests the fix.
	result.Needless = len(result.Triggers) == 0 && followsFault
	return result
}

// precedesCall reports whether f has a call on the line of an annotation, or on the next line.
func precedesCall(f *outline.Function, a probe.Annotation) bool {
	line := f.LineOf(a.Pos)
	return slices.ContainsFunc(f.Calls, func(c outline.Call) bool { return c.Line == line || c.Line == line+1 })
}

// followRenamed handles a state that matches no annotation. The candidates are the states that take the awaited
// value. Only a state that ijongo has guessed can be a replacement, since its name changes whenever a field is renamed.
// A user who renames an annotation has to correct its scenarios.
func (v *Survey) followRenamed() clusters.Fate {
	visits := ordered.Filter(v.visited.States(), func(r wire.Record) bool { return r.Text == v.trigger.Value })
	stillExists := slices.ContainsFunc(v.harness.Items, func(i probe.Item) bool { return v.awaits(i.Title()) })
	if stillExists { // as an item of a coverage table, so it was not renamed
		return cannotPass(v.atStates(visits))
	}
	renamed := ordered.Filter(visits, v.mayBeNewName)
	if len(renamed) == 0 {
		return cannotPass(v.atStates(visits))
	}
	return clusters.Fate{Triggers: v.atStates(renamed), Replacements: len(renamed)}
}

// mayBeNewName reports whether ijongo has guessed the visited state, and its name resembles the awaited name.
func (v *Survey) mayBeNewName(visit wire.Record) bool {
	for _, item := range v.harness.Items {
		if item.Title() == visit.Name && wire.IsGuessed(item.Pos) {
			return likeness(visit.Name, v.trigger.Name) > 0
		}
	}
	return false
}

// atStates returns a trigger for each visit, sorted by how much its text resembles the old trigger.
func (v *Survey) atStates(visits []wire.Record) (triggers []*scenario.Trigger) {
	for _, r := range visits {
		t := v.triggerAt(scenario.State{Name: r.Name, Value: r.Text})
		t.Becomes = v.trigger.Becomes && r.Text != ""
		triggers = append(triggers, t)
	}
	old := v.trigger.String()
	slices.SortStableFunc(triggers, func(a, b *scenario.Trigger) int {
		return cmp.Compare(likeness(old, b.String()), likeness(old, a.String()))
	})
	return triggers
}
