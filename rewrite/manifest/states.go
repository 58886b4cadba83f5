package manifest

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// GuessedStates lists, for the report to the user, the states that guide the search and that the user has not written.
func (m *Manifest) GuessedStates(written []State) *Guesses {
	added := new(Guesses)
	for _, s := range m.States() {
		if s.Guides && !slices.Contains(written, s) {
			added.Suggested = append(added.Suggested, s.name)
			added.Packages = append(added.Packages, s.pkg)
		}
	}
	// Names can repeat, because a point shares its name with its transitions.
	added.Suggested = ordered.Distinct(added.Suggested)
	added.Packages = ordered.Distinct(added.Packages)
	return added
}

func (m *Manifest) States() (all []State) {
	for _, g := range m.Groups {
		items, _ := g.GroupSpec.Items() // the plan has reported a group that is in error
		for _, item := range items {
			all = append(all, State{pkg: item.Package, name: item.Title(), Guides: !item.Observe})
		}
	}
	for _, s := range m.Suspicions {
		all = append(all, State{pkg: s.Package, name: s.Name}) // its places guide
	}
	for _, a := range m.Annotations {
		guides := !a.Observe && a.Goal != probe.ChangeGoal && !slices.Contains(unguidingVerbs, a.Verb)
		all = append(all, State{a.Package, a.StateName(), guides})
	}
	return all
}

// Lacks returns the names that are not states of the program. It leaves out the names in m.Sought, for which this
// build has already looked in vain.
func (m *Manifest) Lacks(names []string) []string {
	if len(names) == 0 {
		return nil
	}
	known := slices.Clone(m.Sought)
	for _, s := range m.States() {
		known = append(known, s.name)
	}
	for _, a := range m.Annotations {
		known = append(known, a.NearName(), a.AntecedentName())
	}
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(known, name) })
}

// A State is an annotation, or an item of a covergroup, that a scenario can wait for.
type State struct {
	pkg, name string
	Guides    bool // false for unguidingVerbs, for a state that only observes, and for a state of -changed or -aim
}

// unguidingVerbs check or disturb a program, and say nothing of the states that matter.
var unguidingVerbs = []probe.Verb{
	probe.VerbAlways, probe.VerbAgree, probe.VerbUnreachable, probe.VerbEventually, probe.VerbFulfill, probe.VerbWaive, probe.VerbBuggify,
}
