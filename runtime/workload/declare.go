//go:build go1.26

package workload

import "github.com/ijongo/ijongo/runtime/internal/harness"

// declare names checks that the clients make, so that a scenario does not pass after an option has turned off its
// check. The final checks need no declaration.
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

// addCheckName is a variable for tests. The processes of a run have no use for the names.
var addCheckName = func(d *driver, check string) {
	if _, inRun := harness.Machine(); d.inside != nil && !inRun {
		d.inside.ClientChecks = append(d.inside.ClientChecks, check)
	}
}
