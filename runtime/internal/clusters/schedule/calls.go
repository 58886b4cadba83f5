//go:build go1.26

package schedule

import (
	"math/bits"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// HasWorkload reports whether the cluster has operations that only a search calls.
func (c *Spec) HasWorkload() bool {
	return slices.ContainsFunc(c.Operations, func(o *operation.Operation) bool { return !o.Background })
}

// calls makes those of a schedule. Each follows from the seed and the events up to its own, and
// nothing is learnt: an input has to mean the same in every search.
type calls struct {
	rng    *mutate.RNG
	swarm  *swarm
	before []call
	last   string // the machine of the latest move
}

// call returns the action of an event that calls an operation.
func (c *converter) call(e event) scenario.Action {
	k := &c.calls
	if k.swarm == nil {
		k.rng = mutate.NewRNG(c.seed, 0, 0)
		k.swarm = newSwarm(c.Operations, k.rng)
	}
	*k.rng = *mutate.NewRNG(c.seed, e.choice, int(e.seed))
	machine := c.Machines[e.machine]
	if k.last != "" && e.choice%2 == 0 {
		machine = k.last
	}
	next := k.swarm.next(k.before, k.last)
	k.before, k.last = append(k.before, next), machine
	a := scenario.Action{Verb: scenario.Do, Name: next.Name, Args: next.Args, Target: scenario.Machines(machine), For: scenario.Open}
	c.redirect(&a, e.machine)
	return a
}

// redirect gives a call another server, if its operation is not for the one that was drawn.
func (c *Spec) redirect(a *scenario.Action, it int) {
	o := operation.Named(c.Operations, a.Name)
	if o == nil || len(o.Machines) == 0 {
		return
	}
	if near, _ := c.Ends(a, it); near&^c.named(o.IsFor) != 0 {
		a.Target = scenario.Machines(o.Machines[bits.TrailingZeros64(near)%len(o.Machines)])
	}
}
