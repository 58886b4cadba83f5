//go:build go1.27

package scope

import (
	"math/bits"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A set is some machines, with a bit for each index of Spec.Machines, and ClientsBit.
type set = uint64

// ClientsBit stands for the machine of the clients.
const ClientsBit set = 1 << MaxMachines

// Servers returns the set of all servers.
func (c *Spec) Servers() set { return 1<<uint(len(c.Machines)) - 1 }

// named returns the machines whose names have some property.
func (c *Spec) named(has func(name string) bool) (s set) {
	for m, name := range c.Machines {
		if has(name) {
			s |= 1 << uint(m)
		}
	}
	if has(scenario.Clients) {
		s |= ClientsBit
	}
	return s
}

// Target returns the one that names some machines.
func (c *Spec) Target(s set) scenario.Target {
	t := scenario.Machines()
	if s&ClientsBit != 0 {
		t.Names = append(t.Names, scenario.Clients)
	}
	for m, name := range c.Machines {
		if s>>uint(m)&1 != 0 {
			t.Names = append(t.Names, name)
		}
	}
	return t
}

// Ends returns the machines of an action that a search has drawn, and the far end of its link.
// It is the index of the machine of the latest trigger.
func (c *Spec) Ends(a *scenario.Action, it int) (near, far set) {
	resolve := func(t scenario.Target, peersOf set) set {
		switch t.Kind {
		case scenario.It:
			return 1 << uint(it)
		case scenario.Peers:
			return c.Servers() &^ peersOf
		case scenario.All:
			return c.Servers()
		}
		return c.named(func(name string) bool { return slices.Contains(t.Names, name) })
	}
	near = resolve(a.Target, 1<<uint(it))
	return near, resolve(a.Other, near)
}

// faultsOf returns those that a search may inject on a server.
func (c *Spec) faultsOf(machine int) fault.Class {
	if own, ok := c.Own[c.Machines[machine]]; ok {
		return own
	}
	return c.Faults
}

// MayKill reports whether a search may end a server's process without a warning.
func (c *Spec) MayKill(machine int) bool { return c.faultsOf(machine)&(fault.Kill|fault.Power) != 0 }

// anyFaults returns those that some machine may have.
func (c *Spec) anyFaults() fault.Class {
	all := c.Faults
	for _, own := range c.Own {
		all |= own
	}
	return all
}

// Restrict leaves out of an action the machines that must not have it, and reports whether any
// are left. A link can fail unless the own faults of an end forbid that, if those of the other
// end or of the cluster allow it. A shutdown gets the cluster's grace period, and a request one of its
// operation's machines.
func (c *Spec) Restrict(a *scenario.Action, it int) bool {
	m := &fault.Actions[a.Verb]
	if Hurries(a, c.Grace) {
		a.By = c.Grace
	}
	if m.Name == fault.Operation {
		c.redirect(a, it)
		return true
	}
	if len(c.Own) == 0 || m.Bare {
		return true
	}
	allow := c.named(func(name string) bool { return c.Own[name]&m.Class != 0 })
	forbid := c.named(func(name string) bool { _, ok := c.Own[name]; return ok }) &^ allow
	allNear, allFar := c.Ends(a, it)
	near, far := allNear&^forbid, allFar&^forbid
	switch {
	case c.Faults&m.Class != 0:
	case m.Link == "" || near&allow != 0:
		near &= allow
	default:
		far &= allow
	}
	if near != allNear {
		a.Target = c.Target(near)
	}
	if m.Link != "" && (near != allNear || far != allFar) { // peers are those of the near end
		a.Other = c.Target(far)
	}
	return near != 0 && (m.Link == "" || far != 0)
}

// acts reports whether an action that a search has drawn will have an effect, while some machines
// have no process. The harness decides that once the step is due (harness/idle.go).
func (c *Spec) acts(a *scenario.Action, it int, off uint64) bool {
	m := &fault.Actions[a.Verb]
	if m.Bare {
		return true
	}
	near, far := c.Ends(a, it)
	switch {
	case m.By != "" && !m.Optional && a.By == 0 && a.Loss == 0:
		return false
	case m.Link != "" && (far == 0 || bits.OnesCount64(near|far) < 2):
		return false
	case m.Kind != 0 && m.Lasts != "" && a.For == 0 && !m.Has(fault.Crashes):
		return false
	case m.Traits&(fault.OnProcess|fault.OnDisk|fault.OnGoroutine) != 0:
		return near&^off != 0
	}
	return near != 0
}

// redirect gives a request another server, if its operation is not for the one that was drawn.
func (c *Spec) redirect(a *scenario.Action, it int) {
	o := operation.Named(c.Operations, a.Name)
	if o == nil || len(o.Machines) == 0 {
		return
	}
	if near, _ := c.Ends(a, it); near&^c.named(o.IsFor) != 0 {
		a.Target = scenario.Machines(o.Machines[bits.TrailingZeros64(near)%len(o.Machines)])
	}
}
