//go:build go1.27

package environment

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/consistency"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A stall is a check of liveness that does not hold yet. Most stalls end by themselves, so a stall has only the facts,
// from which [World.explain] makes a message if the run fails.
type stall struct {
	check string     // "" if all checks hold
	nodes course.Set // the nodes for which the check does not hold

	// part is the index of the operation, the flow, the node or the check of c.Finally, if the check has such parts.
	part int

	decision *decision // for checkDurable: the decision that the node lacks
	err      error     // for a check of c.Finally: its error

	hasStopped func() bool // for checkStopped: reports whether the function of c.Stops has returned

	state string        // tells the failures of one check apart
	why   func() string // if set, it returns the message
}

// isNone reports whether all checks hold.
func (s stall) isNone() bool { return s.check == "" }

// needsDecision reports whether the check can only hold once the nodes decide or answer something.
func (s stall) needsDecision() bool { return s.check == checkProgress || s.check == checkAnswered }

// NeverBegan reports whether a check has failed in the latest run because nothing at all was decided or answered.
func (w *World) NeverBegan(check string) bool {
	return stall{check: check}.needsDecision() && !w.Tally.hasResults()
}

// checkWork evaluates the checks for which the recovery keeps making requests: progress, answers and durability. It
// returns the first check that does not hold, or the zero stall.
func (w *World) checkWork(members course.Set) stall {
	r := &w.recovery
	if w.Tally.Waived != "" {
		return stall{}
	}
	if r.demands.Progress && !w.hasPassed(checkProgress, 0) {
		var behind course.Set
		for id := range members.Each {
			if w.log.ends[id] <= r.firstNewSlot {
				behind |= course.Only(id)
			}
		}
		if behind != 0 || members == 0 { // a cluster without members makes no progress either
			return stall{check: checkProgress, nodes: behind}
		}
	}
	for _, op := range r.demands.Answered {
		answeredAt, rejectedAt := w.clients.responses(op, r.oldRequests)
		// Every member has to respond, and at least one response has to be an answer.
		asked := w.honest(cmp.Or(w.spec.Ops[op].On, members) & r.present)
		silent := asked &^ (answeredAt | rejectedAt)
		if (silent != 0 || answeredAt == 0) && !w.hasPassed(checkAnswered, op) {
			return stall{check: checkAnswered, part: op, nodes: silent}
		}
	}
	if w.spec.Durable && !w.someAway() && !w.hasPassed(checkDurable, 0) {
		// If all nodes have forgotten in a crash that a slot is decided, Paxos needs a new proposal to find that out again.
		onlyHeld := r.demands == w.spec.First
		for id := range members.Each {
			if d := w.log.missing(id, r.oldDecisions, onlyHeld); d != nil {
				return stall{check: checkDurable, nodes: course.Only(id), decision: d}
			}
		}
	}
	return stall{}
}

// checkFinalState evaluates the checks that have to hold once the requests have ended: c.Converge and c.Finally. It
// returns the first check that does not hold, or the zero stall, and whether the checks had anything to judge.
func (w *World) checkFinalState(members course.Set) (s stall, compared bool) {
	if w.Tally.Waived != "" {
		if s := w.checkDebts(); !s.isNone() {
			return s, false
		}
		return w.checkReturns(), false
	}
	if w.spec.State != nil && members.Len() > 1 && !w.hasPassed(checkConverged, 0) {
		first := course.Only(members.First())
		state := w.stateOf(members.First())
		for id := range (members &^ first).Each {
			if w.stateOf(id) != state {
				return stall{check: checkConverged, nodes: first | course.Only(id)}, true
			}
		}
		compared = state != "" // agreement on an empty state shows nothing
		w.Tally.Compared = w.Tally.Compared || compared
	}
	if w.someAway() { // c.Finally applies only when all nodes are back
		return stall{}, compared
	}
	if s := w.checkReturns(); !s.isNone() {
		return s, true
	}
	if s := w.checkFlows(); !s.isNone() {
		return s, true
	}
	compared = compared || w.spec.Returns && len(w.clients.requests) > 0
	w.furthest().lendClock()
	up := w.honestNodes()
	for i, c := range w.spec.Finally {
		if w.hasPassed(c.Name, i) {
			continue
		}
		if err := c.on(up); err != nil {
			return stall{check: c.Name, part: i, err: err}, true
		}
	}
	return w.checkStarted(members), compared || len(w.spec.Finally) > 0
}

// checkStarted returns the stall for a member that exits, or that has run before and does not get through Start again.
// The other checks do not see such a node. A first Start that blocks is more likely a mistake of the harness.
func (w *World) checkStarted(members course.Set) stall {
	for id := range members.Each {
		if m := &w.machines[id]; m.node == nil && (m.exits > 0 || m.hasStarted) && !w.hasPassed(checkStarts, id) {
			return stall{check: checkStarts, part: id, why: func() string { return w.explainAbsence(m) }}
		}
	}
	return stall{}
}

// explainAbsence says why a machine has no node in the recovery.
func (w *World) explainAbsence(m *machine) string {
	if m.hasExited {
		return fmt.Sprintf("%s does not stay up: it has called env.Exit %d times", course.Name(m.id), m.exits)
	}
	text := "c.Start has not returned on " + course.Name(m.id)
	if w.course == nil || len(w.course.Steps) == 0 { // a run from bytes has no course
		text += " (it may wait for a goroutine or a socket that is not simulated; ijongo fuzz names those)"
	}
	return text
}

func (w *World) stateOf(id int) string {
	node := w.machines[id].node
	if node == nil {
		return "Start has not returned on " + course.Name(id)
	}
	w.machines[id].inspect()
	return w.spec.State(node)
}

// explain returns the message of the failure for a stall.
func (w *World) explain(s stall) string {
	if s.why != nil {
		return s.why()
	}
	for id := range w.honest(w.recovery.present).Each {
		if m := &w.machines[id]; m.node == nil {
			return w.explainAbsence(m)
		}
	}
	switch {
	case s.err != nil:
		return s.err.Error()
	case w.members() == 0:
		return "no node is a member"
	case s.check == checkProgress:
		return w.explainProgress(s.nodes.First())
	case s.check == checkAnswered && s.nodes == 0 && w.spec.Ops[s.part].On != 0:
		return w.spec.Ops[s.part].Name + " is rejected on " + w.spec.Ops[s.part].On.String()
	case s.check == checkAnswered && s.nodes == 0:
		return "all members reject " + w.spec.Ops[s.part].Name
	case s.check == checkAnswered:
		return fmt.Sprintf("%s gets no response on %v", w.spec.Ops[s.part].Name, s.nodes)
	case s.check == checkDurable:
		d := s.decision
		return fmt.Sprintf("%s has decided %v in slot %d, but %v has neither decided nor restored that slot since its start",
			course.Name(d.node), d.statement, d.slot, s.nodes)
	}
	// Only checkConverged is left, for which s.nodes has two nodes that differ.
	one := s.nodes.First()
	other := (s.nodes &^ course.Only(one)).First()
	a, b := consistency.FirstDifference(w.stateOf(one), w.stateOf(other))
	return fmt.Sprintf("%s has %q where %s has %q", course.Name(one), a, course.Name(other), b)
}

// advice returns a hint for the message of a stall if the protocol may only be slow, or else "".
func (w *World) advice(s stall) string {
	if s.check == checkProgress && s.nodes != 0 && w.catchesUp(s.nodes.First()) {
		return " (if the protocol may be that slow, raise c.Recovery)"
	}
	hadNoFault := w.Tally.Faults == [course.Verbs]int{} && w.away == 0
	if hadNoFault && w.NeverBegan(s.check) && w.Tally.Messages > 0 && w.Latency() >= usualLatency {
		return fmt.Sprintf(" (a message takes up to %v; if the protocol needs a faster network, lower c.Latency)", w.Latency())
	}
	return ""
}

// catchesUp reports whether a node is behind, but has reached a new slot in the last quarter of the time to recover.
func (w *World) catchesUp(id int) bool {
	nodeEnd := w.log.ends[id]
	isBehind := 0 < nodeEnd && nodeEnd < w.log.end
	sinceGrowth := w.network.clock - w.log.grewAt[id]
	return isBehind && sinceGrowth < w.spec.Recovery/4
}

// explainProgress says why a node has not decided a new slot. The end of a log is its highest slot plus one.
func (w *World) explainProgress(behind int) string {
	end := w.log.end
	nodeEnd := w.log.ends[behind]
	switch {
	case end == 0:
		return "no node has decided anything"
	case w.catchesUp(behind):
		return fmt.Sprintf("%s is still catching up at slot %d, while others are at slot %d", course.Name(behind), nodeEnd-1, end-1)
	case end == w.recovery.firstNewSlot:
		return fmt.Sprintf("no node gets beyond slot %d", end-1)
	case nodeEnd == 0:
		return fmt.Sprintf("%s has decided nothing, while others are at slot %d", course.Name(behind), end-1)
	default:
		return fmt.Sprintf("%s stays at slot %d, while others are at slot %d", course.Name(behind), nodeEnd-1, end-1)
	}
}

// checkReturns returns the stall for the oldest call that has not returned, or the zero stall. A crash ends a call.
func (w *World) checkReturns() stall {
	if !w.spec.Returns || w.someAway() {
		return stall{}
	}
	for i := range w.clients.requests {
		r := &w.clients.requests[i]
		isOpen := r.server != nil && !r.server.ended && !r.server.IsFaulty()
		if isOpen && slices.Contains(w.spec.Returning, r.op) && !w.writesToFailedReader(r.node) && !w.hasPassed(checkReturned, r.op) {
			return stall{check: checkReturned, part: r.op, state: w.spec.Ops[r.op].Name, why: func() string {
				return w.requestName(uint64(i+1)) + " has not returned on " + course.Name(r.node)
			}}
		}
	}
	const start = -1 // in place of an operation
	for id := range w.honest(w.all()).Each {
		if w.machines[id].node == nil && w.Tally.Waived == "" && !w.hasPassed(checkReturned, start) { // it may wait for a peer that has given up
			return stall{check: checkReturned, part: start, state: "c.Start"}
		}
	}
	return stall{}
}
