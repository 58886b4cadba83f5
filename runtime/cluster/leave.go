//go:build go1.26

package cluster

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/spec"
)

// MayLeave allows a machine to exit, or never to become ready, for the rest of the run. Call it
// before a request that removes the machine from its cluster. Unlike with [Cluster.MayExit], a
// panic still fails the run.
func (c *Cluster) MayLeave(machine string) {
	m := c.server("MayLeave", machine)
	c.harness("MayLeave").MayLeave(m)
}

// MayExitOn allows the named machines to exit by themselves, for example a controller that exits
// when it loses its lease. With no names it applies to all machines. They are restarted after a
// second. Unlike with [Cluster.MayExit], a panic still fails the run.
func (c *Cluster) MayExitOn(machines ...string) {
	if len(machines) == 0 {
		c.spec.Exiting = ^spec.Set(0)
	}
	for _, machine := range machines {
		c.spec.Exiting |= spec.Only(c.server("MayExitOn", machine))
	}
}

// server returns the number of the machine that a call names.
func (c *Cluster) server(call, machine string) int {
	m := c.spec.Roster().Number(machine)
	if m < 1 {
		misused(fmt.Errorf("%s of machine %q, which is not there (name one that was added before)", call, machine))
	}
	return m
}
