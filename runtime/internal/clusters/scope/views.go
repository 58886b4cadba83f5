//go:build go1.27

package scope

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// restarts has the ways to end a process, the mildest first, and the change that does so with all machines.
var restarts = []struct {
	scenario.Verb
	view.Change
}{{scenario.Stop, view.Stop}, {scenario.Kill, view.Kill}, {scenario.PowerCut, view.PowerCut}}

// Restartable returns the machines whose faults include a way to end a process.
func (c *Spec) Restartable(verb scenario.Verb) (machines []string) {
	for i, name := range c.Machines {
		if c.faultsOf(i)&fault.Actions[verb].Class != 0 {
			machines = append(machines, name)
		}
	}
	return machines
}

// MildestRestart returns how a machine is best ended, and reports whether its faults allow that.
func (c *Spec) MildestRestart(machine string) (scenario.Verb, bool) {
	for _, r := range restarts {
		if slices.Contains(c.Restartable(r.Verb), machine) {
			return r.Verb, true
		}
	}
	return scenario.Stop, false
}

// Changes returns those that the cluster's faults allow between two views.
func (c *Spec) Changes() view.Change {
	all := view.Machines
	if c.MovesLeader {
		all |= view.Leader
	}
	for _, r := range restarts {
		n := len(c.Restartable(r.Verb))
		if n > 0 && len(c.Machines) > 1 {
			all |= view.Rolling
		}
		if n > 0 && (c.MostDown == 0 || n <= c.MostDown) {
			all |= r.Change
		}
	}
	return all
}
