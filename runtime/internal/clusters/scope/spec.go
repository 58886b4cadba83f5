//go:build go1.27

package scope

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

// MaxMachines is how many servers a cluster can have: an event picks a group by a bit for each.
const MaxMachines = 16

// A Spec is what a search has to know of a cluster. Package cluster describes the settings.
type Spec struct {
	Machines   []string              // the servers
	Versions   [MaxMachines][]string // that each can run, the oldest first
	Faults     fault.Class
	Own        map[string]fault.Class // in place of Faults, by the name of a machine
	NoJitter   bool
	MostDown   int
	Startup    time.Duration
	Grace      time.Duration
	WithoutOne bool // it has such checks
	Aimed      bool // the search is aimed at some code

	LongestOutage  time.Duration // 0: there are none
	OutlastsTimers bool          // an outage may last up to MaxOutage if a server has such a timer

	Operations []*operation.Operation // that a search may call
	Clients    bool                   // the harness has some, beside those
	Paced      bool                   // a scenario may keep some of them near its steps
	Settings   []Setting

	Views       bool // runs may end with views
	ViewSteps   bool // and have the step for one, as no check of the harness needs its clients to go on
	MovesLeader bool // the client has methods for that
}

// OutageLimit returns how long any outage may last.
func (c *Spec) OutageLimit() time.Duration {
	if c.OutlastsTimers {
		return MaxOutage
	}
	return c.LongestOutage
}

// Allows reports whether a search may make an action, on some machine.
func (c *Spec) Allows(m *fault.Action) bool {
	if m.Name == fault.Operation {
		return len(c.Operations) > 0
	}
	if m.Kind == abi.Jitter && c.NoJitter {
		return false
	}
	allowed := c.anyFaults()&m.Class != 0
	if m.Name != fault.Version {
		return allowed
	}
	for _, versions := range c.Versions {
		if len(versions) > 1 {
			return allowed
		}
	}
	return false
}

// NextVersion returns the index of the version that a machine may change to, and reports whether
// there is one. If it can go both ways, back decides.
func (c *Spec) NextVersion(machine, current int, back bool) (int, bool) {
	up := c.faultsOf(machine)&fault.Upgrade != 0 && current+1 < len(c.Versions[machine])
	down := c.faultsOf(machine)&fault.Downgrade != 0 && current > 0
	if down && (back || !up) {
		return current - 1, true
	}
	return current + 1, up
}

// HasWorkload reports whether the cluster has operations that only a search calls.
func (c *Spec) HasWorkload() bool {
	return slices.ContainsFunc(c.Operations, func(o *operation.Operation) bool { return !o.Background })
}
