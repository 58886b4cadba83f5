//go:build go1.27

package cluster

import (
	"errors"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
)

// Faults is a set of kinds of fault.
//
// To leave out a fault or to add one, change the default:
//
//	c.Faults &^= cluster.Disk
//	c.Faults |= cluster.Wipe
//
// A bare complement such as ^Disk is an error, because it would have every kind that a later release adds.
type Faults uint

// The kinds of fault.
const (
	Kill      = Faults(fault.Kill)      // a process ends, at any time or soon after a rare operation; its files stay
	Power     = Faults(fault.Power)     // like Kill, and writes that were not synced may be lost
	Pause     = Faults(fault.Pause)     // a machine, or one of its goroutines, stands still for a while
	Cut       = Faults(fault.Partition) // packets are lost, all or some, between some machines, perhaps one way only; connections break
	Slow      = Faults(fault.Slow)      // packets or disks take longer; see also [Cluster.NoJitter]
	Disk      = Faults(fault.Disk)      // a disk is full, or fails to write
	Clock     = Faults(fault.Clock)     // a wall clock is wrong; few systems promise anything then
	Stop      = Faults(fault.Stop)      // a process gets SIGTERM, and is killed if it has not exited by a deadline
	Join      = Faults(fault.Join)      // a machine starts later than the others
	Wipe      = Faults(fault.Wipe)      // a process is killed, and starts again with an empty disk
	Corrupt   = Faults(fault.Corrupt)   // a process is killed, and a block of one of its files is overwritten
	Upgrade   = Faults(fault.Upgrade)   // a machine is stopped, and starts its next version; see [Cluster.Upgrade]
	Downgrade = Faults(fault.Downgrade) // like Upgrade, with the previous version

	everything = Faults(fault.All)
)

// DefaultFaults are the faults of a harness that does not set [Cluster.Faults].
const DefaultFaults = Kill | Power | Pause | Cut | Slow | Disk | Stop | Join | Upgrade

// check returns an error if f is a complement, which has bits that are no kind of fault.
func (f Faults) check() error {
	if f&^everything != 0 {
		return errors.New("it is a complement, such as ^cluster.Disk (write: cluster.DefaultFaults &^ cluster.Disk)")
	}
	return nil
}

// orNone returns 0 as a complement, with which the search may still wait and make calls.
func (f Faults) orNone() Faults {
	if f == 0 {
		return ^everything
	}
	return f
}

// FaultsOn gives a machine its own kinds of fault, in place of [Cluster.Faults]. Here 0 means no
// faults:
//
//	c.FaultsOn("db", 0)                // a dependency that is not under test
//	c.FaultsOn("harness", cluster.Cut) // the clients' links are never slow
//
// If FaultsOn was called for one end of a link, that call decides which faults the link gets. If it
// was called for both ends, both have to allow a fault. The clients are on the machine "harness",
// which has only faults of its links. FaultsOn does not restrict a scenario that you write.
func (c *Cluster) FaultsOn(machine string, faults Faults) {
	if c.spec.OwnFaults == nil {
		c.spec.OwnFaults = map[string]fault.Class{}
	}
	c.spec.OwnFaults[machine] = fault.Class(faults)
}

// limitFaults checks the machines of FaultsOn, and sets the limits of jitter and outages.
func (c *Cluster) limitFaults() error {
	s := &c.spec
	s.NoJitter = c.NoJitter
	var unknown []string
	for name := range s.OwnFaults {
		if s.Roster().Number(name) < 0 {
			unknown = append(unknown, name)
		}
	}
	if slices.Sort(unknown); len(unknown) > 0 {
		return fmt.Errorf("faults for machine %q, which is not there (%s)", unknown[0], refusal.Choices(unknown[0], "write one of", s.Roster()))
	}
	switch d := c.LongestOutage; {
	case d > scope.MaxOutage:
		return fmt.Errorf("LongestOutage is %v (write at most %v)", d, scope.MaxOutage)
	case d == 0:
		s.LongestOutage, s.DefaultOutage = scope.DefaultOutage, true
	case d > 0:
		s.LongestOutage = d
	}
	return nil
}
