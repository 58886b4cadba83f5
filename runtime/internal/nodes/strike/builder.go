//go:build go1.27

package strike

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A stepBuilder turns one action, such as "isolate the node and then call it", into the steps of a course.
type stepBuilder struct {
	*Search
	steps        []course.Step
	victim       course.Set    // the node that the action is about
	peers        course.Set    // all other nodes
	peer         course.Set    // one of the peers, chosen at random
	afterTrigger bool          // the steps follow a trigger that has come at the victim
	duration     time.Duration // how long the faults last
}

// appendAction appends the steps of an action, as far as the harness allows them.
func (s *Search) appendAction(steps []course.Step, what action, v victim) []course.Step {
	b := s.newBuilder(steps, v)
	if !b.interrupt(what) {
		b.prepare(what.fault)
	}
	b.addFate(what.sent)
	b.addFault(what.fault)
	b.addSequel(what.sequel, what.op)
	return b.steps
}

func (s *Search) newBuilder(steps []course.Step, v victim) stepBuilder {
	b := stepBuilder{Search: s, steps: steps, victim: course.Only(v.node), afterTrigger: v.afterTrigger}
	b.duration = s.drawSpan(1)
	b.peers = course.AllOf(s.setup().Nodes) &^ b.victim
	b.peer = s.oneNodeOf(b.peers)
	return b
}

// interrupt adds the step with which an action begins at its visit, and reports whether there is one. It takes the place
// of prepare, whose Heal would end it at once.
func (b *stepBuilder) interrupt(what action) bool {
	var s course.Step
	switch what.interruption {
	case nemesis.Nothing:
		return false
	case nemesis.Delay:
		s = course.Step{Verb: nemesis.Delay, Nodes: b.victim, By: b.drawDelay()}
	default:
		s = b.callbackFault(what.interruption, what.callback, b.victim)
		if s.Verb == nemesis.Fail && b.chance(0.5) {
			s.For = 0 // only the calls of this event fail
		}
	}
	s.AtVisit = true
	before := len(b.steps)
	b.add(s)
	return len(b.steps) > before
}

// prepare adds the step that has to come first: a crash that interrupts the node, or the end of earlier faults.
func (b *stepBuilder) prepare(f fault) {
	switch {
	case f == crashAtVisit || f == crashSoon:
		c := b.crash(restarts)
		if f == crashSoon {
			c.Before = oneOf(b.random, course.Send, course.Sync, course.Write)
			c.Nth = oneOf(b.random, 1, 1, 2, 3)
		}
		b.add(course.Step{Verb: nemesis.Kill, Nodes: b.victim, Crash: c, AtVisit: b.afterTrigger})
	case f == flood:
		b.steps = append(b.steps, course.Step{Verb: nemesis.Heal})
	case f.isPartition() && b.straggler() == nil && b.chance(healShare): // several partitions at once might leave no majority
		b.steps = append(b.steps, course.Step{Verb: nemesis.Heal})
	}
}

// addFate adds the steps for the messages that the victim has just sent.
func (b *stepBuilder) addFate(sent fate) {
	switch sent {
	case delivered:
		b.takeAll(nemesis.Deliver, b.victim, b.peers)
	case lost:
		b.takeAll(nemesis.Lose, b.victim, b.peers)
	case reachOne:
		b.takeAll(nemesis.Deliver, b.victim, b.peer)
		b.takeAll(nemesis.Lose, b.victim, b.peers)
	case late:
		b.addLinkFault(oneOf(b.random, nemesis.Postpone, nemesis.Hold), b.victim, b.peers)
	case twice:
		b.addLinks(course.Step{Verb: nemesis.Duplicate, Nodes: b.victim, To: b.peers})
		b.addLinkFault(nemesis.Postpone, b.victim, b.peers)
	}
}

// addFault adds the steps of a fault, except for the steps that prepare has added.
func (b *stepBuilder) addFault(f fault) {
	switch f {
	case restart:
		b.add(course.Step{Verb: nemesis.Kill, Nodes: b.victim, Crash: b.crash(restarts)})
	case crash:
		b.add(course.Step{Verb: nemesis.Kill, Nodes: b.victim, Crash: b.crash(!restarts), Ends: true, For: b.duration})
	case flood:
		b.takeAll(nemesis.Deliver, b.peers, b.victim)
	case isolate:
		b.addLinkFault(nemesis.Partition, b.victim, b.peers)
	case isolatePeer:
		b.addLinkFault(nemesis.Partition, b.peer, b.victim|(b.peers&^b.peer))
	case split:
		b.addLinkFault(nemesis.Partition, b.victim|b.peer, b.peers&^b.peer)
	case cutOne:
		b.addLinkFault(nemesis.Partition, b.victim, b.peer)
	case deafen:
		b.addLinkFault(nemesis.Hold, b.peers, b.victim)
	case mute:
		b.addLinkFault(nemesis.Block, b.victim, b.peers)
	}
}

// addSequel adds the steps that follow the fault.
func (b *stepBuilder) addSequel(then sequel, op int) {
	switch then {
	case fireTimer:
		clocks := b.oneNodeOf(b.peers)
		if b.setup().Faults&nemesis.Drift == 0 { // all clocks have to advance together
			clocks = b.victim | b.peers
		}
		b.add(course.Step{Verb: nemesis.Advance, Nodes: clocks, Time: b.timeouts(b.logUniform(1, 2))})
	case callOnce:
		b.call(op, b.victim)
	case callRepeatedly:
		for range 1 + b.Intn(6) {
			b.call(op, b.victim)
		}
	case callPeer:
		b.call(op, b.oneNodeOf(b.peers))
	case callSeveral: // the first operation of a harness is usually its write
		for range 2 + b.Intn(4) {
			const firstOp = 0
			randomOp := b.drawOp()
			b.call(oneOf(b.random, firstOp, op, randomOp), b.victim)
		}
	}
}

// restarts names the argument of crash.
const restarts = true

// crash draws what a crash loses.
func (b *stepBuilder) crash(restart bool) course.Crash {
	c := course.Crash{Restart: restart, Loses: oneOf(b.random, course.LosesAll, course.LosesAll, course.LosesTail, course.LosesNothing)}
	b.varyLoss(&c)
	return c
}

// call adds a call of an operation, if the harness has any. Op is taken modulo the number of operations. The fault of
// a callback counts as one more operation.
func (b *stepBuilder) call(op int, node course.Set) {
	ops := len(b.setup().Ops)
	hasCallbacks := len(b.world.Places.Callbacks) > 0 && !b.run.outage.isOn()
	if hasCallbacks && b.Intn(max(ops+1, 8)) == 0 {
		b.add(b.anyCallbackFault(node))
	} else if ops > 0 {
		b.addCall(op%ops, node)
	}
}

func (b *stepBuilder) addCall(op int, node course.Set) {
	if node != 0 {
		node = b.aim(op, node)
	}
	b.add(course.Step{Verb: nemesis.Do, Nodes: node, Op: op, Args: b.drawArgs(op)})
}

// takeAll adds a step that delivers or loses all messages that wait on the links.
func (b *stepBuilder) takeAll(verb nemesis.Verb, from, to course.Set) {
	b.addLinks(course.Step{Verb: verb, Nodes: from, To: to, All: true})
}

// addLinkFault adds a fault of links that ends after b.duration.
func (b *stepBuilder) addLinkFault(verb nemesis.Verb, from, to course.Set) {
	b.addLinks(course.Step{Verb: verb, Nodes: from, To: to, Ends: true, For: b.duration})
}

// addLinks adds a step that acts on links, unless a small cluster leaves it without receivers.
func (b *stepBuilder) addLinks(s course.Step) {
	if s.To != 0 {
		b.add(s)
	}
}

// add appends a step if the harness allows it. After a trigger it writes "it" and "peers" in place of names, so that
// the step still fits if the trigger comes at another node in a replay.
func (b *stepBuilder) add(s course.Step) {
	if s.Nodes == 0 || !b.allows(&s) {
		return
	}
	isAboutIt := s.Verb != nemesis.Advance && (s.Nodes == b.victim || s.To == b.victim)
	if b.afterTrigger && isAboutIt {
		s.Nodes, s.NodesAre = b.role(s.Nodes)
		s.To, s.ToAre = b.role(s.To)
	}
	b.steps = append(b.steps, s)
}

// role replaces the victim by the role It, and its peers by the role Peers. Any other set keeps its names.
func (b *stepBuilder) role(nodes course.Set) (course.Set, course.Role) {
	switch {
	case nodes == b.victim:
		return 0, course.It
	case nodes == b.peers && nodes != 0:
		return 0, course.Peers
	}
	return nodes, course.Named
}
