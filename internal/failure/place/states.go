package place

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/failure/edit"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// followState finds replacements for a trigger that names an annotation.
func (v *Survey) followState() Result {
	t := v.trigger
	if function, ok := strings.CutPrefix(t.Name, ijon.FuncPrefix); ok {
		return v.followSite(nameOf(function), "")
	}
	if v.isViolation() {
		return Result{Needless: true, Removed: true}
	}
	visits := filter(v.cue.States(), func(r wire.Record) bool { return v.isNamed(r.Name) })
	annotation := slices.IndexFunc(v.harness.Annotations, func(a ijon.Annotation) bool { return a.StateName() == t.Name })
	function := cmp.Or(revision.NumberedPlace(t.Name), revision.NamedPlace(t.Name))
	hasAwaitedValue := func(r wire.Record) bool { return t.Value == "" || r.Text == t.Value }
	switch {
	case slices.ContainsFunc(visits, hasAwaitedValue):
		return v.tooSeldom()
	case len(visits) > 0: // the value is gone, or has another name
		return Result{Triggers: v.atStates(visits), Replacements: len(visits), Removed: true}
	case annotation >= 0: // the annotation exists, but the run has not visited it
		return v.followAnnotation(v.harness.Annotations[annotation])
	case function != "": // the name is that of a place in a function, such as "kv.open: n++"
		return v.followFunction(nameOf(function))
	}
	return v.followRenamed()
}

// isNamed reports whether the trigger names a state, with or without its group.
func (v *Survey) isNamed(state string) bool {
	return state == v.trigger.Name || strings.HasSuffix(state, "."+v.trigger.Name)
}

// isViolation reports whether the visit that the trigger waits for is the failure that the scenario expects.
func (v *Survey) isViolation() bool {
	check, _, _ := strings.Cut(v.scenario.Expect, ", ")
	return check == string(ijon.VerbUnreachable)+" "+v.trigger.Name
}

// followAnnotation follows an annotation that the program has, and that the run has not visited.
func (v *Survey) followAnnotation(a ijon.Annotation) Result {
	if a.Verb == ijon.VerbUnreachable { // no correct run visits it
		return Result{Needless: true, Removed: true}
	}
	source := v.program.At(a.Pos)
	if source == nil {
		return Result{}
	}
	f := v.lookUp(nameOf(source.Name))
	result := v.within(f)

	// A fix may rightly make a bad state unreachable. But if the annotation marks work, such as a compaction, a run
	// without that work tests nothing. An annotation is taken to mark work if it has no expression, stands just before
	// a call, and is awaited before any fault.
	line := source.LineOf(a.Pos)
	precedesCall := slices.ContainsFunc(source.Calls, func(c outline.Call) bool { return c.Line == line || c.Line == line+1 })
	followsFault := slices.ContainsFunc(v.scenario.Steps[:v.step], edit.IsFault)
	marksWork := a.Expr == "" && precedesCall && !followsFault
	if !f.ran || marksWork {
		return Result{Triggers: result.Triggers} // without replacements, the scenario cannot pass
	}
	result.Needless = len(result.Triggers) == 0 && followsFault
	return result
}

// followRenamed handles a state that the program no longer has. The candidates are the states that take the awaited
// value. Only a state that ijongo has guessed can be a replacement, since its name changes whenever a field is renamed.
// A user who renames an annotation has to correct its scenarios.
func (v *Survey) followRenamed() Result {
	visits := filter(v.cue.States(), func(r wire.Record) bool { return r.Text == v.trigger.Value })
	isGuessed := func(r wire.Record) bool {
		return slices.ContainsFunc(v.harness.Items, func(i ijon.Item) bool { return i.Title() == r.Name && wire.IsGuessed(i.Pos) })
	}
	isDeclared := slices.ContainsFunc(v.harness.Items, func(i ijon.Item) bool { return v.isNamed(i.Title()) })
	replacements := filter(visits, func(r wire.Record) bool { return !isDeclared && isGuessed(r) && likeness(r.Name, v.trigger.Name) > 0 })
	if len(replacements) > 0 {
		return Result{Triggers: v.atStates(replacements), Replacements: len(replacements)}
	}
	return Result{Triggers: v.atStates(visits)}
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
