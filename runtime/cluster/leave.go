package cluster

import "fmt"

// MayLeave lets a machine exit, and not get ready, for the rest of the run. Call it before a request
// that removes the machine from its cluster. Unlike [Cluster.MayExit] it excuses no panic.
func (c *Cluster) MayLeave(machine string) {
	m := c.spec.Roster().Number(machine)
	if m < 1 {
		misused(fmt.Errorf("MayLeave of machine %q, which is not there (name one that was added)", machine))
	}
	c.harness("MayLeave").MayLeave(m)
}
