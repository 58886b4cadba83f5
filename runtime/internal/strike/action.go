//go:build go1.26

package strike

import (
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// An action is what a strike does. The peers and the exact times differ from one strike to the next.
type action struct {
	sent   fate
	fault  fault
	sequel sequel
	op     int     // of a sequel that calls one, modulo their number
	span   float64 // the usual length of the fault, in timeouts
}

// A fate is what becomes of the messages that the node has just sent.
type fate uint8

const (
	arrive fate = iota
	lost
	reachOne // one peer gets them
	late
	fates
)

// A fault is what happens to the node.
type fault uint8

const (
	noFault     fault = iota
	crashThere        // in the middle of its task
	restart           // after its task
	crash             // and stay down
	isolate           // for a while
	isolateOnly       // until the next strike of this kind, which first heals all faults
	split             // with one peer, from the others
	deafen            // messages to it are held
	faults
)

// A sequel follows the fault.
type sequel uint8

const (
	noSequel  sequel = iota
	fireTimer        // of a peer
	callIt
	callPeer
	sequels
)

// A victim is the node that an action is about.
type victim struct {
	node int
	isIt bool // a trigger has just come there
}

func (s *Search) drawAction() action {
	return action{
		sent:   oneOf(s.random, arrive, arrive, lost, lost, reachOne, late),
		fault:  fault(s.Intn(int(faults))),
		sequel: oneOf(s.random, noSequel, noSequel, fireTimer, callIt, callPeer),
		op:     s.Intn(1 << 30),
		span:   s.scale(1, mostSpan),
	}
}

// appendAction appends those steps of an action that the harness allows.
func (s *Search) appendAction(steps []step.Step, a action, v victim) []step.Step {
	setup := s.setup()
	node := step.Only(v.node)
	peers := step.AllOf(setup.Nodes) &^ node
	peer := s.node(peers)
	span := s.timeouts(a.span * s.scale(0.7, 1.4))
	add := func(next step.Step) {
		hasLinks := step.Deliver <= next.Verb && next.Verb <= step.Release
		if next.Verb != step.Heal && next.Nodes == 0 || hasLinks && next.To == 0 {
			return
		}
		if v.isIt {
			next = withRoles(next, node, peers)
		}
		steps = s.appendAllowed(steps, next)
	}
	lasting := func(verb step.Verb, from, to step.Set) {
		add(step.Step{Verb: verb, Nodes: from, To: to, Ends: true, For: span})
	}

	switch a.fault {
	case crashThere:
		c := step.Crash{Restart: true, Loses: s.loss(), Before: oneOf(s.random, step.NoCall, step.Send, step.Sync, step.Write)}
		if c.Before != step.NoCall {
			c.Nth = oneOf(s.random, 1, 1, 2, 3)
		}
		add(step.Step{Verb: step.Kill, Nodes: node, Crash: c, AtVisit: v.isIt})
	case isolateOnly:
		add(step.Step{Verb: step.Heal})
	}
	switch a.sent {
	case arrive:
		if a.fault >= isolate && s.chance(0.5) {
			add(step.Step{Verb: step.Deliver, Nodes: node, To: peers, All: true})
		}
	case reachOne:
		add(step.Step{Verb: step.Deliver, Nodes: node, To: peer, All: true})
		fallthrough
	case lost:
		add(step.Step{Verb: step.Lose, Nodes: node, To: peers, All: true})
	case late:
		lasting(oneOf(s.random, step.Postpone, step.Hold), node, peers)
	}
	switch a.fault {
	case restart:
		add(step.Step{Verb: step.Kill, Nodes: node, Crash: step.Crash{Restart: true, Loses: s.loss()}})
	case crash:
		add(step.Step{Verb: step.Kill, Nodes: node, Crash: step.Crash{Loses: s.loss()}, Ends: true, For: span})
	case isolate:
		lasting(step.Partition, node, peers)
	case isolateOnly:
		span *= 3
		lasting(step.Partition, node, peers)
	case split:
		lasting(step.Partition, node|peer, peers&^peer)
	case deafen:
		lasting(step.Hold, peers, node)
	}
	switch a.sequel {
	case fireTimer:
		add(step.Step{Verb: step.Advance, Nodes: s.node(peers), Time: s.timeouts(s.scale(1, 2))})
	case callIt:
		add(s.call(a.op, node))
	case callPeer:
		add(s.call(a.op, s.node(peers)))
	}
	return steps
}

// withRoles names a node and its peers by the trigger, so that the step follows the trigger to another node.
func withRoles(s step.Step, node, peers step.Set) step.Step {
	switch {
	case s.Nodes == node && s.To == peers:
		s.NodesAre = step.It
		s.ToAre = step.Peers
	case s.Nodes == peers && s.To == node:
		s.NodesAre = step.Peers
		s.ToAre = step.It
	case s.Nodes == node:
		s.NodesAre = step.It
	}
	if s.NodesAre != step.Named {
		s.Nodes = 0
	}
	if s.ToAre != step.Named {
		s.To = 0
	}
	return s
}

func (s *Search) loss() step.Loss {
	return oneOf(s.random, step.LosesAll, step.LosesAll, step.LosesTail, step.LosesNothing)
}

// call returns a step that calls an operation with random arguments, or an empty step if there are no operations.
func (s *Search) call(op int, node step.Set) step.Step {
	ops := s.setup().Ops
	if len(ops) == 0 {
		return step.Step{}
	}
	op %= len(ops)
	return step.Step{Verb: step.Do, Nodes: node, Op: op, Args: s.Intn(ops[op].Combinations())}
}
