package shrinker

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// With another seed, another machine may be the leader. So a step that names its machine by a role, such as
// "whoever role = Leader", fails with three times as many seeds as a step that says "b".

// byRoles proposes one scenario for each role. In it, every step names its machines by the value that they
// had for that role.
func (k *shrinker) byRoles(w witness, _ int) (all []*scenario.Scenario) {
	named := func(s scenario.Step) bool {
		return s.Target.Server() != "" || edit.Triggered(s) && s.When.On.Server() != ""
	}
	if len(w.Machines) == 1 || !slices.ContainsFunc(w.Steps, named) {
		return nil
	}
	l := k.visits()
	for _, role := range l.Roles(w.before(1)) {
		c := w.Clone()
		for i := range w.reached() {
			s, at := &c.Steps[i], w.acted[i]-visit.Reaction
			if s.When.Window() || s.Verb == scenario.Start || s.Verb == scenario.Join {
				continue
			}
			if l.IsPeers(s.Other, s.Target.Server()) {
				s.Other = scenario.Target{Kind: scenario.Peers}
			}
			s.Target, s.Other = l.ByRole(s.Target, role, at), l.ByRole(s.Other, role, at)
			if s.When != nil && s.When.Name != role {
				s.When.On = l.ByRole(s.When.On, role, at-s.Delay)
			}
		}
		all = append(all, c)
	}
	return all
}
