//go:build go1.27

package workload

import "github.com/ijongo/ijongo/runtime/internal/clusters/player"

// declare registers the names of checks that the clients make. A saved scenario names the check that it has failed. If
// an option later turns that check off, the missing name keeps the scenario from passing. The final checks need no
// declaration.
func (d *driver) declare(checks ...string) {
	for _, check := range checks {
		addCheckName(d, check)
	}
}

// declareIf is declare for a check that depends on an option.
func (d *driver) declareIf(isOn bool, checks ...string) {
	if isOn {
		d.declare(checks...)
	}
}

// addCheckName adds a name to the description of the cluster, except in the processes of a run, which do not need it.
// It is a variable so that tests can replace it.
var addCheckName = func(d *driver, check string) {
	if _, inRun := player.Machine(); d.inside != nil && !inRun {
		d.inside.ClientChecks = append(d.inside.ClientChecks, check)
	}
}
