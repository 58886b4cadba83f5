package schedule

import (
	"math/bits"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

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
		if f.Step < 0 || f.Step >= int64(len(steps)) || f.Kind == abi.Reseed {
			continue
		}
		m := &fault.Moves[steps[f.Step].Verb]
		if !c.allows(m, (f.From|linkEnd(m, f))>>1) { // machine 0 is that of the clients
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
		if stops = append(stops, f); bits.OnesCount64(down) > c.MostDown {
			return true
		}
	}
	return false
}

// Hurries reports whether an action is a stop whose deadline is within a grace period.
func Hurries(a *scenario.Action, grace time.Duration) bool {
	deadline := a.By
	if deadline == 0 {
		deadline = fault.Moves[a.Verb].Deadline
	}
	return a.Verb == scenario.Stop && deadline < grace
}

// linkEnd returns the far end of a fault, if its move has a link.
func linkEnd(m *fault.Move, f abi.Fault) uint64 {
	if m.Link == "" {
		return 0
	}
	return f.To
}

// allows reports whether a search may make a move on some servers, by the rule of Restrict.
func (c *Spec) allows(m *fault.Move, on set) bool {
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
