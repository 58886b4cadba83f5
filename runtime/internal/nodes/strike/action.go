//go:build go1.27

package strike

import "github.com/ijongo/ijongo/runtime/internal/common/nemesis"

// An action is what a strike does to a node, in three parts. For example: lose the messages that the node has just
// sent, isolate it, and then fire a timer of a peer. The peers and the durations are drawn each time that it is taken.
type action struct {
	sent   fate
	fault  fault
	sequel sequel
	op     int // the operation that the sequel calls, modulo the number of operations

	// An action after a trigger can begin with a Delay, Stall or Fail at the visit. The other parts then act meanwhile.
	interruption nemesis.Verb
	callback     string // for Stall and Fail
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
	noFault      fault = iota
	crashAtVisit       // it crashes at the visit, and starts again
	crashSoon          // it crashes before one of its next sends, writes or syncs, and starts again
	restart            // it finishes its task, crashes, and starts again
	crash              // it crashes, and stays down for a while
	flood              // all faults end, and the messages of stalled links arrive
	isolate            // it is cut off from all peers
	isolatePeer        // another node is cut off
	split              // it is cut off together with one peer
	cutOne             // it is cut off from one peer
	deafen             // the links to it are stalled
	mute               // its messages are lost
)

// isPartition reports whether a fault cuts links. These faults come last in the list above.
func (f fault) isPartition() bool { return f >= isolate }

// A sequel is what follows the fault.
type sequel uint8

const (
	noSequel       sequel = iota
	fireTimer             // the clock of a peer advances by at least a timeout
	callOnce              // one operation is called on the node
	callPeer              // one operation is called on a peer
	callSeveral           // several operations are called on the node
	callRepeatedly        // one operation is called repeatedly on the node; only chooseAction selects this
)

// Crashes have low weights, because they erase the memory in which earlier strikes have left their effects.
var (
	fateWeights  = []float64{untouched: 13, delivered: 7, lost: 15, reachOne: 7, late: 5, twice: 5}
	faultWeights = []float64{
		noFault: 22, crashAtVisit: 2, crashSoon: 2, restart: 7, crash: 1, flood: 5,
		isolate: 40, isolatePeer: 5, split: 4, cutOne: 5, deafen: 4, mute: 4,
	}
	sequelWeights = []float64{noSequel: 5, fireTimer: 1, callOnce: 2, callPeer: 1, callSeveral: 3}
)

// drawOp returns a number that selects any operation with about the same chance; see action.op.
func (r random) drawOp() int { return r.Intn(1 << 24) }

// drawParts returns an action whose parts are drawn by their weights.
func (r random) drawParts() action {
	return action{
		sent:   fate(r.weightedIndex(fateWeights)),
		fault:  fault(r.weightedIndex(faultWeights)),
		sequel: sequel(r.weightedIndex(sequelWeights)),
		op:     r.drawOp(),
	}
}

// drawAction returns an action that suits the run's mixture.
func (s *Search) drawAction() action {
	a := s.drawParts()
	if s.run.hasFavorites {
		a = s.withFavorites(a)
	}
	// In a run with many crashes, crashes replace half of the partitions.
	if s.run.crashing && a.fault.isPartition() && s.chance(0.5) {
		a.fault = oneOf(s.random, crashAtVisit, crashSoon, crashSoon, restart)
	}
	return a
}

// withFavorites mostly gives an action the fault of one of the run's favorites, and the operation of one. Many bugs need
// the same thing twice, such as two changes of the members, which independent draws seldom give.
func (s *Search) withFavorites(a action) action {
	favorites := &s.run.favorites
	if s.chance(favoriteShare) {
		favorite := oneOf(s.random, favorites[:]...)
		a.sent = favorite.sent
		a.fault = favorite.fault
	}
	if s.chance(favoriteShare) {
		a.op = oneOf(s.random, favorites[0].op, favorites[0].op, favorites[1].op)
		if a.sequel == noSequel && s.chance(0.5) {
			a.sequel = callOnce
		}
	}
	return a
}

// A victim is the node that an action is about.
type victim struct {
	node         int
	afterTrigger bool // the action follows a trigger at this node, so its steps can call the node "it"
}

// randomVictim chooses a node without the help of annotations. It prefers the node that sends most, which is usually
// the leader, and in a climb the nodes that have passed its stages.
func (s *Search) randomVictim() victim {
	if c := s.run.climb; c != nil && len(c.nodes) > 0 && s.chance(0.5) {
		return victim{node: oneOf(s.random, c.nodes[len(c.nodes)-1], oneOf(s.random, c.nodes...))}
	}
	busiest := s.world.Network.Busiest()
	anyNode := s.Intn(s.setup().Nodes)
	return victim{node: oneOf(s.random, busiest, busiest, anyNode)}
}
