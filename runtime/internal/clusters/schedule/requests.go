//go:build go1.27

package schedule

import (
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// requests makes those of a schedule. Each follows from the seed and the events up to its own, and
// nothing is learnt: an input has to mean the same in every search.
type requests struct {
	rng    *mutate.RNG
	swarm  *swarm
	before []request
	last   string // the machine of the latest action
}

// request returns the action of an event that calls an operation.
func (c *converter) request(e event) scenario.Action {
	k := &c.requests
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
	c.Restrict(&a, e.machine)
	return a
}
