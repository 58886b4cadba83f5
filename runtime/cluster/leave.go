//go:build go1.27

package cluster

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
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
//
// This tolerates every exit, including each log.Fatal. Prefer [Cluster.MayExitAtStart] if that is enough.
func (c *Cluster) MayExitOn(machines ...string) {
	c.spec.Exiting |= c.serversOrAll("MayExitOn", machines)
}

// MayExitAtStart is like [Cluster.MayExitOn], but allows a process to exit only before it is ready. It suits
// a server that exits if it cannot reach the peer that it joins. The machines need a text of
// [Cluster.Ready], and must get ready after the faults.
func (c *Cluster) MayExitAtStart(machines ...string) {
	c.spec.ExitingEarly |= c.serversOrAll("MayExitAtStart", machines)
}

// checkEarlyExits returns an error if a machine may exit until it is ready, but is ready at once.
func (c *Cluster) checkEarlyExits() error {
	for i, m := range c.spec.Machines {
		if c.spec.ExitingEarly.Has(i+1) && len(m.Readiness) == 0 {
			return fmt.Errorf("MayExitAtStart does not know when machine %q has started (call c.Ready with a text that it logs then)", m.Name)
		}
	}
	return nil
}

// serversOrAll returns the machines that a call names. No names stand for all, also those that are added later.
func (c *Cluster) serversOrAll(call string, machines []string) (set spec.Set) {
	if len(machines) == 0 {
		return ^set
	}
	for _, machine := range machines {
		set |= spec.Only(c.server(call, machine))
	}
	return set
}

// server returns the number of the machine that a call names.
func (c *Cluster) server(call, machine string) int {
	m := c.spec.Roster().Number(machine)
	if m < 1 {
		misused(fmt.Errorf("%s of machine %q, which is not there (name one that was added before)", call, machine))
	}
	return m
}
