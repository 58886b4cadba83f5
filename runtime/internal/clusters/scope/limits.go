//go:build go1.27

package scope

import (
	"cmp"
	"math/bits"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const (
	// DefaultOutage and MaxOutage are limits of Spec.LongestOutage.
	DefaultOutage = 5 * time.Minute
	MaxOutage     = wire.MaxOutage

	// LeastTime is how long a run without faults lasts, after the startup.
	LeastTime = 2 * time.Second

	loseOneIn = 4 // runs leaves a machine down, if there are checks for that

	// leastToStayDown is the least limit with which a machine may stay down, since a run may last
	// over half a minute.
	leastToStayDown = time.Minute
)

// A State is what limits the next fault of a run.
type State struct {
	Now      time.Duration    // when the step acts
	Down     uint64           // the machines that do no work, or soon will not; a bit for each index
	Off      uint64           // those of them that have no process
	Lost     bool             // one of them stays down
	Versions [MaxMachines]int // that each runs
}

// Permit returns an action that is fitted to the cluster's limits, as by [Spec.Restrict]. It reports whether a
// search may take that action in some state, and whether it would have an effect. The parameter it is the index
// of the machine of the latest trigger.
func (c *Spec) Permit(a scenario.Action, it int, now State) (scenario.Action, bool) {
	m := &fault.Actions[a.Verb]
	if a.Verb == scenario.Wait || !c.Allows(m) {
		return a, a.Verb == scenario.Wait
	}
	possible := c.Restrict(&a, it)
	if !possible || !c.acts(&a, it, now.Off) {
		return a, false
	}
	near, _ := c.Ends(&a, it)
	if m.Name == fault.Version && !c.isNextVersion(a.Name, near, now) {
		return a, false
	}
	return a, !m.Has(fault.Stops) || c.MostDown == 0 || bits.OnesCount64(now.Down|near) <= c.MostDown
}

// isNextVersion reports whether a set is one machine, which may change to a version. One that is down may
// not, since it could skip a version without having run it.
func (c *Spec) isNextVersion(name string, machines set, now State) bool {
	m := bits.TrailingZeros64(machines)
	if bits.OnesCount64(machines) != 1 || m >= len(c.Machines) || now.Down&machines != 0 {
		return false
	}
	for _, back := range []bool{false, true} {
		if v, ok := c.NextVersion(m, now.Versions[m], back); ok && c.Versions[m][v] == name {
			return true
		}
	}
	return false
}

// MayStayDown reports whether a machine may stay down until the other faults are over. Those
// need another one.
func (c *Spec) MayStayDown() bool { return len(c.Machines) > 1 && c.LongestOutage >= leastToStayDown }

// StayDown makes the crash of a step last until the other faults are over, or in some runs through
// the checks of WithoutOne. It reports false if the step is no crash of one machine, or the run
// with the seed cannot afford to lose one. The parameter it is as for Permit.
func (c *Spec) StayDown(s *scenario.Step, it int, seed uint64, now State) bool {
	if !fault.Actions[s.Verb].Has(fault.Permanent) || now.Lost {
		return false
	}
	switch near, _ := c.Ends(&s.Action, it); {
	case bits.OnesCount64(near) != 1:
		return false
	case c.LosesOne(seed):
		s.For = scenario.Ever
	case c.MayStayDown():
		s.For, s.Outage = scenario.Open, true
	default:
		return false
	}
	return true
}

// Exceeds reports whether the faults that some steps have injected go beyond what a search may
// choose: by their kind, their machines, or the number of machines that are down together.
func (c *Spec) Exceeds(steps []scenario.Step, injected []abi.Fault) bool {
	for _, s := range steps { // a delay is no fault of the kernel's
		if s.Verb == scenario.Delay && s.By > time.Millisecond && c.anyFaults()&fault.Pause == 0 || Hurries(&s.Action, c.Grace) {
			return true
		}
	}
	var stops []abi.Fault // in force
	for _, f := range injected {
		if f.Step < 0 || f.Step >= int64(len(steps)) {
			continue
		}
		if f.Kind == abi.Reseed { // each step has one
			c.release(stops, steps, f.Step)
			continue
		}
		m := &fault.Actions[steps[f.Step].Verb]
		if !c.allows(m, (f.From|linkEnd(m, f))>>1) { // machine 0 is that of the clients
			return true
		}
		if f.Kind == abi.Jitter && c.NoJitter {
			return true
		}
		if c.MostDown == 0 || !m.Has(fault.Stops) || f.Kind != m.Kind { // a window may stay without effect
			continue
		}
		down := f.From
		for _, earlier := range stops {
			if earlier.Until > f.At {
				down |= earlier.From
			}
		}
		stops = append(stops, f)
		if bits.OnesCount64(down) > c.MostDown {
			return true
		}
	}
	return false
}

// release takes the machines that a step starts out of the crashes before it. The kernel's faults do not show that.
func (c *Spec) release(stops []abi.Fault, steps []scenario.Step, step int64) {
	start := &steps[step].Action
	for i := 0; i < len(stops) && start.Verb == scenario.Start; i++ {
		switch crash := &steps[stops[i].Step]; {
		case !fault.Actions[crash.Verb].Has(fault.Crashes):
		case start.Target.Kind == scenario.Named || start.Target.Kind == scenario.All:
			started, _ := c.Ends(start, 0)
			stops[i].From &^= started << 1
		case start.Target.Kind == crash.Target.Kind: // as in "kill it" and "start it"
			stops[i].From = 0
		}
	}
}

// Hurries reports whether an action is a stop whose deadline is within a grace period.
func Hurries(a *scenario.Action, grace time.Duration) bool {
	deadline := cmp.Or(a.By, fault.Actions[a.Verb].Deadline)
	return a.Verb == scenario.Stop && deadline < grace
}

// linkEnd returns the far end of a fault, if its action has a link.
func linkEnd(m *fault.Action, f abi.Fault) uint64 {
	if m.Link == "" {
		return 0
	}
	return f.To
}

// allows reports whether a search may make an action on some servers, by the rule of Restrict.
func (c *Spec) allows(m *fault.Action, on set) bool {
	byOwn := false
	for machine, name := range c.Machines {
		own, has := c.Own[name]
		switch {
		case on>>uint(machine)&1 == 0:
		case has && own&m.Class == 0, m.Link == "" && c.faultsOf(machine)&m.Class == 0:
			return false
		case has:
			byOwn = true
		}
	}
	return byOwn || c.Faults&m.Class != 0
}

// LosesOne reports whether the run with a seed leaves a machine down for the checks of WithoutOne.
func (c *Spec) LosesOne(seed uint64) bool { return c.WithoutOne && seed%loseOneIn == 0 }
