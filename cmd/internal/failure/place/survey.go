package place

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/runtime/tool/neighbor/clusters"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Survey has the facts that are needed to replace the trigger of one step: the functions of the current code, and
// what a run has visited since the step began to wait.
type Survey struct {
	scenario *scenario.Scenario
	step     int
	trigger  scenario.Trigger

	visited   visit.Cue     // the places that the run has visited
	records   []wire.Record // of the whole run
	calls     []call        // the disk calls among these places
	harness   *wire.Description
	program   outline.Program // the outline, which lists the functions of the source with their calls and sites
	functions []*function
	byBase    map[string][]*function // by name, without package and receiver
}

// A function is known from the outline of the source, or from a stack of the run.
type function struct {
	name
	source *outline.Function // nil outside the outline
	ran    bool
}

// NewSurvey returns the survey for a step that has a trigger. It takes the visits and the coverage from the run o;
// see Census and Touch in [wire.Request].
func NewSurvey(s *scenario.Scenario, step int, o wire.Outcome, d *wire.Description, p outline.Program) *Survey {
	v := &Survey{
		scenario: s, step: step, trigger: *s.Steps[step].When,
		visited: visit.CueOf(s, step, o.Played), records: o.Played.Records, harness: d, program: p, byBase: map[string][]*function{},
	}
	for _, r := range v.visited.Calls() {
		v.calls = append(v.calls, call{r, namesOf(r.Text)})
	}
	for _, source := range p {
		n := nameOf(source.Name)
		if source.InMain && v.trigger.Kind == scenario.Syscall && !v.namesPackage(n.pkg) {
			n.pkg = "main" // as in the stack of a system call
		}
		v.add(&function{name: n, source: source, ran: o.Touched != nil && source.Ran(o.Touched.Edges)})
	}
	// Test files and most dependencies have no coverage counters, so only the records show that their functions ran.
	noted := map[string]bool{}
	for _, r := range o.Played.Records {
		functions := functionsOf(r)
		if !noted[functions] {
			noted[functions] = true
			v.noteRun(namesOf(functions))
		}
	}
	return v
}

// functionsOf returns the functions that a record shows to have run, as a text for namesOf.
func functionsOf(r wire.Record) string {
	switch r.Kind {
	case wire.Called:
		return r.Text
	case wire.Reached:
		return r.Name
	}
	return ""
}

// namesPackage reports whether one of the trigger's callers is in pkg. That can be so even for a main package, because
// stacks show the package under test by its import path.
func (v *Survey) namesPackage(pkg string) bool {
	return slices.ContainsFunc(namesOf(v.trigger.Value), func(n name) bool { return n.pkg == pkg })
}

func (v *Survey) add(f *function) {
	v.functions = append(v.functions, f)
	v.byBase[f.base] = append(v.byBase[f.base], f)
}

// noteRun records that the named functions have run.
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

// calls reports whether the source of f calls a function with one of the given names.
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
		named := v.byBase[call.Name]
		if !slices.ContainsFunc(named, func(g *function) bool { return g.ran }) {
			callees = append(callees, named...)
		}
	}
	return callees
}

// cannotPass returns a result without replacements. The scenario may fail at one of the candidates, but a run that
// passes there proves nothing.
func cannotPass(candidates []*scenario.Trigger) clusters.Fate {
	return clusters.Fate{Triggers: candidates}
}

// Follow returns the result for the step's trigger.
func (v *Survey) Follow() clusters.Fate {
	if v.isPadding() {
		return clusters.Fate{Needless: true}
	}
	switch t := v.trigger; t.Kind {
	case scenario.Syscall:
		return v.followCall()
	case scenario.Func:
		return v.followSite(nameOf(t.Name), t.Value)
	case scenario.Aimed:
		return v.followAims()
	case scenario.Code:
		return v.followCode()
	}
	return v.followState()
}

// isPadding reports whether the step is a leftover in a scenario that was never shrunk: no action comes between its
// trigger and the next trigger.
func (v *Survey) isPadding() bool {
	for i, s := range v.scenario.Steps[v.step:] {
		if i > 0 && s.When != nil {
			break
		}
		if s.Verb != scenario.Wait {
			return false
		}
	}
	return rules.Drawn(v.scenario)
}

// triggerAt returns the step's trigger with another state, and without a window.
func (v *Survey) triggerAt(s scenario.State) *scenario.Trigger {
	return &scenario.Trigger{State: s, On: v.trigger.On, Nth: max(v.trigger.Nth, 1)}
}
