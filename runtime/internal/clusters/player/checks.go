//go:build go1.27

package player

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Checks returns the names of the checks that can fail a run of a cluster, as its harness has described it. It does
// not know the annotations, or the names that the user's code passes to Violated.
func Checks(c *spec.Spec) []string {
	names := append(c.CheckNames(), control.HarnessCheck, spec.DeadlockCheck, spec.RequestCheck, shutdownCheck, startsCheck)
	if !*c.MayExit {
		names = append(names, control.ExitCheck)
	}
	if len(c.Setup) > 0 {
		names = append(names, setupCheck)
	}
	if len(c.Views) > 0 {
		names = append(names, answeredCheck)
		names = append(names, ViewChecks...)
	}
	for _, p := range c.Patterns {
		switch {
		case p.Recovered:
			names = append(names, control.RecoveredCheck)
		case p.Forbidden:
			names = append(names, probe.ViolationKey(control.ForbiddenCheck, p.Text))
		default:
			names = append(names, spec.ReadyCheck)
		}
	}
	return names
}
