package shrink

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// OnMachines adapts s to a cluster with fewer machines. A machine that no longer exists is replaced by one
// that no step names, or by any machine if all are named.
func OnMachines(s *scenario.Scenario, machines []string) *scenario.Scenario {
	c, free := s.Clone(), slices.Clone(machines)
	var targets []*scenario.Target
	for i := range c.Steps {
		targets = append(targets, c.Steps[i].Targets()...)
	}
	for _, t := range targets {
		free = slices.DeleteFunc(free, func(name string) bool { return slices.Contains(t.Names, name) })
	}
	free = append(free, machines...)
	renamed := map[string]string{scenario.Clients: scenario.Clients}
	for _, name := range machines {
		renamed[name] = name
	}
	for _, t := range targets {
		var names []string
		for _, name := range t.Names {
			if renamed[name] == "" {
				renamed[name], free = free[0], append(free[1:], free[0])
			}
			names = ordered.Add(names, renamed[name])
		}
		t.Names = names
	}
	return c
}
