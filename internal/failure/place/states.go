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

// followState follows a trigger that names an annotation.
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
	switch aimed := cmp.Or(revision.NumberedPlace(t.Name), revision.NamedPlace(t.Name)); {
	case slices.ContainsFunc(visits, func(r wire.Record) bool { return t.Value == "" || r.Text == t.Value }):
		return v.tooSeldom()
	case len(visits) > 0: // the value is gone, or has another name
		return Result{Triggers: v.atStates(visits), Replacements: len(visits), Removed: true}
	case annotation >= 0:
		return v.followAnnotation(v.harness.Annotations[annotation])
	case aimed != "":
		return v.followFunction(nameOf(aimed))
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

	// A bad state is one that a fault has left, or one that the code only observes. Any other annotation marks
	// work, such as a compaction, that the run no longer does.
	line := source.LineOf(a.Pos)
	marksWork := a.Expr == "" && slices.ContainsFunc(source.Calls, func(c outline.Call) bool { return c.Line == line || c.Line == line+1 })
	followsFault := slices.ContainsFunc(v.scenario.Steps[:v.step], edit.IsFault)
	if !f.ran || marksWork && !followsFault {
		return Result{Triggers: result.Triggers}
	}
	result.Needless = len(result.Triggers) == 0 && followsFault
	return result
}

// followRenamed follows a state that the program does not have, to the states that take its value. Only a guessed
// state can be a replacement, since it is named after a field. Whoever renames an annotation has to correct its
// scenarios.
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

// atStates returns triggers for some visits. Those that read most like the step's trigger come first.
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
