//go:build go1.26

package strike

import (
	"math"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/step"
)

// An action is what a strike does to a node, in three parts. For example: lose the messages that the node has just
// sent, isolate it, and then fire a timer of a peer. The peers and the durations are drawn each time that it is taken.
type action struct {
	sent   fate
	fault  fault
	sequel sequel
	op     int // the operation that the sequel calls, modulo the number of operations
}

// A fate is what becomes of the messages that the node has just sent.
type fate uint8

const (
	untouched fate = iota
	delivered      // they arrive before the fault
	lost
	reachOne // one peer gets them
	late
	twice // they are duplicated, and one copy arrives late
)

// A fault is what happens to the node.
type fault uint8

const (
	noFault     fault = iota
	crashThere        // it crashes at the visit, and starts again
	crashSoon         // it crashes before one of its next sends, writes or syncs, and starts again
	restart           // it finishes its task, crashes, and starts again
	crash             // it crashes, and stays down for a while
	flood             // all faults end, and what was held back arrives
	isolate           // it is cut off from all peers
	isolatePeer       // another node is cut off
	split             // it is cut off together with one peer
	cutOne            // it is cut off from one peer
	deafen            // messages to it are held
	mute              // its messages are lost
)

func (f fault) isPartition() bool { return f >= isolate }

// A sequel is what follows the fault.
type sequel uint8

const (
	noSequel  sequel = iota
	fireTimer        // the clock of a peer advances by at least a timeout
	callIt           // one operation is called on the node
	callPeer         // one operation is called on a peer
	callOften        // several operations are called on the node
	callAgain        // one operation is called repeatedly on the node; only chooseAction selects this
)

// Crashes have low weights, because they erase the memory in which earlier strikes have left their effects.
var (
	fateWeights  = []float64{untouched: 13, delivered: 7, lost: 15, reachOne: 7, late: 5, twice: 5}
	faultWeights = []float64{
		noFault: 22, crashThere: 2, crashSoon: 2, restart: 7, crash: 1, flood: 5,
		isolate: 40, isolatePeer: 5, split: 4, cutOne: 5, deafen: 4, mute: 4,
	}
	sequelWeights = []float64{noSequel: 5, fireTimer: 1, callIt: 2, callPeer: 1, callOften: 3}
)

// turns bounds a random position in the sequence of actionOf.
const turns = 1 << 24

func (s *Search) drawAction() action { return s.actionOf(s.Intn(turns)) }

// actionOf returns the action at a position, or turn, of a low-discrepancy sequence. The multiples of an irrational
// number spread evenly modulo 1, so even a few consecutive turns have each fate, fault and sequel about as often as its
// weight says. They reach untried actions sooner than independent random draws would.
func (s *Search) actionOf(turn int) action {
	fraction := func(irrational float64) float64 { return math.Mod(float64(turn)*irrational, 1) }
	a := action{
		sent:   fate(indexAt(fraction(math.Sqrt2), fateWeights)),
		fault:  fault(indexAt(fraction(math.Phi), faultWeights)),
		sequel: sequel(indexAt(fraction(math.E), sequelWeights)),
		op:     turn,
	}
	if s.run.crashing && a.fault.isPartition() && s.chance(0.5) {
		a.fault = oneOf(s.random, crashThere, crashSoon, crashSoon, restart)
	}
	return a
}

// A victim is the node that an action is about.
type victim struct {
	node int
	isIt bool // the action follows a trigger at this node, so its steps can call the node "it"
}

// randomVictim chooses a node without the help of annotations. It prefers the node that sends most, which is usually
// the leader.
func (s *Search) randomVictim() victim {
	return victim{node: oneOf(s.random, s.world.Busiest(), s.world.Busiest(), s.Intn(s.setup().Nodes))}
}

// An actor turns one action into steps.
type actor struct {
	*Search
	steps        []step.Step
	it           step.Set // the victim
	peers        step.Set // all other nodes
	peer         step.Set // one of the peers, chosen at random
	afterTrigger bool
	span         time.Duration // how long the faults last
}

// appendAction appends the steps of an action, as far as the harness allows them.
func (s *Search) appendAction(steps []step.Step, what action, v victim) []step.Step {
	a := actor{Search: s, steps: steps, it: step.Only(v.node), afterTrigger: v.isIt}
	a.span = s.timeouts(s.logUniform(1, mostSpan))
	a.peers = step.AllOf(s.setup().Nodes) &^ a.it
	a.peer = s.node(a.peers)
	a.prepare(what.fault)
	a.addFate(what.sent)
	a.addFault(what.fault)
	a.addSequel(what.sequel, what.op)
	return a.steps
}

// prepare adds the step that has to come first: a crash that interrupts the node, or the end of earlier faults.
func (a *actor) prepare(f fault) {
	switch {
	case f == crashThere || f == crashSoon:
		c := step.Crash{Restart: true, Loses: a.loss()}
		if f == crashSoon {
			c.Before = oneOf(a.random, step.Send, step.Sync, step.Write)
			c.Nth = oneOf(a.random, 1, 1, 2, 3)
		}
		a.add(step.Step{Verb: step.Kill, Nodes: a.it, Crash: c, AtVisit: a.afterTrigger})
	case f == flood || (f.isPartition() && a.chance(healShare)):
		a.steps = append(a.steps, step.Step{Verb: step.Heal})
	}
}

func (a *actor) addFate(sent fate) {
	switch sent {
	case delivered:
		a.takeAll(step.Deliver, a.it, a.peers)
	case lost:
		a.takeAll(step.Lose, a.it, a.peers)
	case reachOne:
		a.takeAll(step.Deliver, a.it, a.peer)
		a.takeAll(step.Lose, a.it, a.peers)
	case late:
		a.forAWhile(oneOf(a.random, step.Postpone, step.Hold), a.it, a.peers)
	case twice:
		a.addLinks(step.Step{Verb: step.Duplicate, Nodes: a.it, To: a.peers})
		a.forAWhile(step.Postpone, a.it, a.peers)
	}
}

func (a *actor) addFault(f fault) {
	switch f {
	case restart:
		a.add(step.Step{Verb: step.Kill, Nodes: a.it, Crash: step.Crash{Restart: true, Loses: a.loss()}})
	case crash:
		a.add(step.Step{Verb: step.Kill, Nodes: a.it, Crash: step.Crash{Loses: a.loss()}, Ends: true, For: a.span})
	case flood:
		a.takeAll(step.Deliver, a.peers, a.it)
	case isolate:
		a.forAWhile(step.Partition, a.it, a.peers)
	case isolatePeer:
		a.forAWhile(step.Partition, a.peer, a.it|(a.peers&^a.peer))
	case split:
		a.forAWhile(step.Partition, a.it|a.peer, a.peers&^a.peer)
	case cutOne:
		a.forAWhile(step.Partition, a.it, a.peer)
	case deafen:
		a.forAWhile(step.Hold, a.peers, a.it)
	case mute:
		a.forAWhile(step.Block, a.it, a.peers)
	}
}

func (a *actor) addSequel(then sequel, op int) {
	switch then {
	case fireTimer:
		clocks := a.node(a.peers)
		if a.setup().Faults&step.Drift == 0 { // all clocks have to advance together
			clocks = a.it | a.peers
		}
		a.add(step.Step{Verb: step.Advance, Nodes: clocks, Time: a.timeouts(a.logUniform(1, 2))})
	case callIt:
		a.call(op, a.it)
	case callAgain:
		for range 1 + a.Intn(6) {
			a.call(op, a.it)
		}
	case callPeer:
		a.call(op, a.node(a.peers))
	case callOften: // the first operation of a harness is usually its write
		for range 2 + a.Intn(4) {
			a.call(oneOf(a.random, 0, op, a.Intn(turns)), a.it)
		}
	}
}

func (a *actor) loss() step.Loss {
	return oneOf(a.random, step.LosesAll, step.LosesAll, step.LosesTail, step.LosesNothing)
}

func (a *actor) call(op int, node step.Set) {
	if ops := len(a.setup().Ops); ops > 0 {
		a.add(step.Step{Verb: step.Do, Nodes: node, Op: op % ops, Args: a.drawArgs(op % ops)})
	}
}

func (a *actor) takeAll(verb step.Verb, from, to step.Set) {
	a.addLinks(step.Step{Verb: verb, Nodes: from, To: to, All: true})
}

func (a *actor) forAWhile(verb step.Verb, from, to step.Set) {
	a.addLinks(step.Step{Verb: verb, Nodes: from, To: to, Ends: true, For: a.span})
}

func (a *actor) addLinks(s step.Step) {
	if s.To != 0 {
		a.add(s)
	}
}

// add appends a step if the harness allows it. After a trigger it writes "it" and "peers" in place of names, so that
// the step still fits if the trigger comes at another node in a replay.
func (a *actor) add(s step.Step) {
	if s.Nodes == 0 || !a.allows(&s) {
		return
	}
	isAboutIt := s.Verb != step.Advance && (s.Nodes == a.it || s.To == a.it)
	if a.afterTrigger && isAboutIt {
		s.Nodes, s.NodesAre = a.role(s.Nodes)
		s.To, s.ToAre = a.role(s.To)
	}
	a.steps = append(a.steps, s)
}

func (a *actor) role(nodes step.Set) (step.Set, step.Role) {
	switch {
	case nodes == a.it:
		return 0, step.It
	case nodes == a.peers && nodes != 0:
		return 0, step.Peers
	}
	return nodes, step.Named
}
