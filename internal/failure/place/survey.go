package place

import (
	"slices"

	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Survey is what a run has visited since one step of a scenario began to wait.
type Survey struct {
	scenario *scenario.Scenario
	step     int
	trigger  scenario.Trigger

	cue       repro.Cue
	calls     []call
	harness   *wire.Description
	program   outline.Program
	functions []*function
	byBase    map[string][]*function
}

// A function is one of the outline, or one that only a stack has.
type function struct {
	name
	source *outline.Function // nil outside the outline
	ran    bool
}

// NewSurvey returns the survey for a step that has a trigger. The run o has a census, and what it has touched.
func NewSurvey(s *scenario.Scenario, step int, o wire.Outcome, d *wire.Description, p outline.Program) *Survey {
	v := &Survey{
		scenario: s, step: step, trigger: *s.Steps[step].When,
		cue: repro.CueOf(s, step, o.Played), harness: d, program: p, byBase: map[string][]*function{},
	}
	for _, r := range v.cue.Calls() {
		v.calls = append(v.calls, call{r, namesOf(r.Text)})
	}
	for _, source := range p {
		n := nameOf(source.Name)
		if source.InMain && v.trigger.Kind == scenario.Syscall && !v.namesPackage(n.pkg) {
			n.pkg = "main"
		}
		v.add(&function{name: n, source: source, ran: o.Touched != nil && source.Ran(o.Touched.Edges)})
	}
	noted := map[string]bool{}
	for _, r := range o.Played.Records { // test files and most dependencies have no counters
		if functions := functionsOf(r); !noted[functions] {
			noted[functions] = true
			v.noteRun(namesOf(functions))
		}
	}
	return v
}

// functionsOf returns the functions that a record shows to have run, in the form of callers.
func functionsOf(r wire.Record) string {
	switch r.Kind {
	case wire.Called:
		return r.Text
	case wire.Reached:
		return r.Name
	}
	return ""
}

// namesPackage reports whether the trigger's callers name a package. A program that is under test keeps its import path.
func (v *Survey) namesPackage(pkg string) bool {
	return slices.ContainsFunc(namesOf(v.trigger.Value), func(n name) bool { return n.pkg == pkg })
}

func (v *Survey) add(f *function) {
	v.functions = append(v.functions, f)
	v.byBase[f.base] = append(v.byBase[f.base], f)
}

func (v *Survey) noteRun(names []name) {
	for _, n := range names {
		if f := v.lookUp(n); f != nil {
			f.ran = true
		} else {
			v.add(&function{name: n, ran: true})
		}
	}
}

// lookUp returns the function of a name, or nil if it is gone as far as the survey knows.
func (v *Survey) lookUp(n name) *function {
	for _, f := range v.byBase[n.base] {
		if n.means(f.name) {
			return f
		}
	}
	return nil
}

// calls reports whether the source of f has a call with one of some names.
func (f *function) calls(names ...string) bool {
	return f.source != nil && slices.ContainsFunc(f.source.Calls, func(c outline.Call) bool { return slices.Contains(names, c.Name) })
}

// unreachedCallees returns the functions that f calls and that have not run. The outline has only the names of
// callees, so a name does not count if any function of that name has run.
func (v *Survey) unreachedCallees(f *function) (callees []*function) {
	if f.source == nil {
		return nil
	}
	for _, call := range f.source.Calls {
		if named := v.byBase[call.Name]; !slices.ContainsFunc(named, func(g *function) bool { return g.ran }) {
			callees = append(callees, named...)
		}
	}
	return callees
}

// A Result says what has become of a trigger.
type Result struct {
	// Triggers has the places that may have taken its place, the likeliest first.
	Triggers []*scenario.Trigger

	// Replacements is how many of the first Triggers stand in for it together: if the scenario passes at each of them,
	// its failure is fixed. It is 0 if the code may just no longer be reached.
	Replacements int

	// After has the entries of former callers, outermost first, for which the step has to wait before any of Triggers.
	// Another goroutine now makes the system call for them, and its stack does not show whose work it does.
	After []scenario.State

	Removed  bool // the state is gone from code that still runs, and has not moved
	Needless bool // the scenario tests as much without the trigger and its action
}

// Follow returns the result for the step's trigger.
func (v *Survey) Follow() Result {
	if v.isPadding() {
		return Result{Needless: true}
	}
	switch t := v.trigger; t.Kind {
	case scenario.Syscall:
		return v.followCall()
	case scenario.Func:
		return v.followSite(nameOf(t.Name), t.Value)
	case scenario.Aimed:
		return v.followAims()
	}
	return v.followState()
}

// isPadding reports whether a search has drawn the step, and nothing acts between its trigger and the next one.
func (v *Survey) isPadding() bool {
	for i, s := range v.scenario.Steps[v.step:] {
		if i > 0 && s.When != nil {
			break
		}
		if s.Verb != scenario.Wait {
			return false
		}
	}
	return repro.Drawn(v.scenario)
}

// triggerAt returns the step's trigger with another state, and without a window.
func (v *Survey) triggerAt(s scenario.State) *scenario.Trigger {
	return &scenario.Trigger{State: s, On: v.trigger.On, Nth: max(v.trigger.Nth, 1)}
}

// filter returns the elements that keep selects, in a new slice.
func filter[E any](all []E, keep func(E) bool) []E {
	return slices.DeleteFunc(slices.Clone(all), func(e E) bool { return !keep(e) })
}
