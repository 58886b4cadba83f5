//go:build go1.27

package environment

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A recovery is the end of a run, in which the faults are over and the checks of liveness have to come true. If the
// input names nodes that stay away, the other nodes first have to recover without them. That finds stalls which the
// return of a node would hide. The last phase has all nodes.
//
// Requests can hide a stall too, as a new write brings a lost one along. So a phase may first have to succeed with
// fewer requests, or with none; see [Spec.First].
type recovery struct {
	begun   bool
	random  rand.PCG
	present course.Set  // the nodes that take part in the current phase
	ids     []int       // the honest ones among them, as a list for c.Quorum
	demands *Demands    // for which it makes requests now
	passed  []checkPart // that have ended in a known failure in this phase

	// These fields separate earlier work from the new work that awaitWork demands.
	firstNewSlot uint64 // each member has to decide this slot or a later slot
	oldDecisions int    // the number of earlier decisions, all of which each member has to know
	oldRequests  int    // the number of earlier requests, whose answers do not count

	beganAt    time.Duration // when the current phase began, on the clock that is furthest
	healedAt   time.Duration // the same on the network's clock
	firstTasks int           // Tally.Tasks at that time

	// arrivedAt has when each kind of message has last arrived. It is nil until half the time to recover is over,
	// which few runs see.
	arrivedAt map[string]time.Duration

	firstBeganAt time.Duration // healedAt of the first phase

	lastAsked int // the node that askNext has chosen last, or -1
	turns     int // counts the calls of askNext

	traffic *traffic // nil unless awaitQuiet is counting
}

// pollsPerTimeout is how often the recovery evaluates its checks.
const pollsPerTimeout = 4

// waitedAt returns how long a check has been waited for at a poll.
func (w *World) waitedAt(poll int) time.Duration {
	return time.Duration(poll) * w.spec.Timeout / pollsPerTimeout
}

// Settle ends the faults, and waits for the checks of liveness.
func (w *World) Settle() *sim.Violation {
	if !w.over {
		w.playRecovery()
	}
	w.judgeOverflow()
	w.checkLeftovers()
	return w.violation
}

func (w *World) playRecovery() {
	w.beginRecovery()
	if w.away != 0 {
		w.traceRecovery(w.away)
		w.mildness.isOver = true
		rest := w.all() &^ w.away
		w.cut(course.Step{Verb: course.Partition, Nodes: w.away, To: rest})
		w.Tally.Away = w.recoverWith(rest)
	}
	if !w.over {
		w.traceRecovery(0)
		if w.recoverWith(w.all()) && w.awaitQuiet() {
			w.linger()
			w.awaitLocks()
			w.noteStarting()
			w.noteQuorum()
		}
		if !w.over {
			w.noteWaiters(w.honest(w.recovery.present), false)
		}
		w.stopNodes() // also without a quorum
	}
	w.noteWaitings()
}

func (w *World) beginRecovery() {
	r := &w.recovery
	r.begun = true
	r.turns = 0
	r.firstBeganAt = w.network.clock
	r.random.Seed(w.seed, 0)
}

// recoverWith is a phase of the recovery. It reports whether all checks have held.
func (w *World) recoverWith(present course.Set) bool {
	w.beginPhase(present)
	if first := w.spec.First; first != nil {
		if !w.awaitChecks(first) {
			return false
		}
		if isIdle := len(first.Repeated) == 0; isIdle && !w.someAway() {
			if w.spec.Stop != nil { // nodes stop only once, and a request might free a goroutine that would stay
				return true
			}
			if !w.awaitQuiet() {
				return false
			}
		}
	}
	return w.awaitChecks(&w.spec.Demands)
}

// beginPhase ends the faults of some nodes, and starts those that are down.
func (w *World) beginPhase(present course.Set) {
	r := &w.recovery
	r.demands = &w.spec.Demands
	r.passed = r.passed[:0]
	w.series = series{}
	r.present = present
	r.ids = r.ids[:0]
	for id := range w.honest(present).Each {
		r.ids = append(r.ids, id)
	}
	r.lastAsked = -1
	r.beganAt = w.furthest().clock
	r.healedAt = w.network.clock
	r.firstTasks = w.Tally.Tasks
	w.heal(present)
	w.onNodes(present, (*machine).start)
}

// awaitChecks waits for some demands, and then for the final checks. It reports whether all have held.
func (w *World) awaitChecks(demands *Demands) bool {
	r := &w.recovery
	r.demands = demands
	r.oldRequests = len(w.clients.requests)
	// The first decision may have been under way already, so only the second shows that the protocol still works.
	for range 2 {
		r.firstNewSlot = w.log.end
		r.oldDecisions = len(w.log.decisions)
		w.Tally.chronicler.noteWork()
		if !w.awaitWork() {
			return false
		}
	}
	return w.awaitFinalState()
}

// awaitWork makes requests until the members have done their work, and reports whether they have.
func (w *World) awaitWork() bool {
	next := 0 // the poll at which to make the next requests
	for poll := 0; !w.over; poll++ {
		w.awaitSleepers()
		members := w.members()
		stall := w.checkWork(members)
		if stall.isNone() {
			return true
		}
		if w.giveUpIfDue(poll, stall) {
			break
		}
		if poll == next {
			w.askNext(w.toAsk(members, poll))
			next += w.pauseAfter(poll)
		}
		w.wait(w.spec.Timeout / pollsPerTimeout)
	}
	return false
}

// pauseAfter returns the number of polls until the next requests. Clients back off at random, because steady requests
// can keep proposers interrupting each other for ever. The longest pause grows with time, up to three timeouts.
func (w *World) pauseAfter(poll int) int {
	longest := min(1+poll/(2*len(w.machines)), 3*pollsPerTimeout)
	return 1 + int(w.recovery.random.Uint64()%uint64(longest))
}

// toAsk returns the nodes that get the requests of a poll. If the members alone do not get the work done, the others
// may be their clients.
func (w *World) toAsk(members course.Set, poll int) course.Set {
	if w.waitedAt(poll) >= w.spec.Recovery/4 {
		return w.honest(w.recovery.present)
	}
	return members
}

// askNext calls the repeated operations on the member whose turn it is, with the first value of each argument. An
// operation that is limited to some nodes goes to those in turn.
func (w *World) askNext(members course.Set) {
	r := &w.recovery
	later := members &^ course.AllOf(r.lastAsked+1) // the members with a higher number
	if later != 0 {
		members = later
	}
	if members == 0 {
		return
	}
	r.lastAsked = members.First()
	// An operation may cancel the previous operation on its node. Rotate their order, so that each is sometimes last.
	ops := r.demands.Repeated
	first := int(r.random.Uint64() % course.MaxOps)
	for i := range ops {
		w.Tally.RecoveryHasAsked = true
		call := course.Step{Verb: course.Do, Nodes: course.Only(r.lastAsked), Op: ops[(first+i)%len(ops)]}
		if on := w.spec.Ops[call.Op].On; on != 0 {
			call.Nodes = w.honest(on & r.present).Nth(r.turns)
		}
		w.take(call)
	}
	r.turns++
}

// awaitFinalState waits without requests until the final checks have held for a whole timeout, and reports whether they
// have. A single poll could come before a message that makes the replicas differ again.
func (w *World) awaitFinalState() bool {
	hasFinalChecks := w.spec.State != nil || len(w.spec.Finally) > 0 || w.spec.Returns || len(w.flows) > 0
	if !hasFinalChecks && w.recovery.demands.Progress {
		return true // awaitWork has already given the messages in flight time to arrive
	}
	held := 0 // the number of polls in a row at which the checks have held
	for poll := 0; !w.over; poll++ {
		w.awaitSleepers()
		w.Tally.chronicler.noteFinalState()
		stall, compared := w.checkFinalState(w.members())
		if stall.isNone() {
			held++
		} else {
			held = 0
			if w.giveUpIfDue(poll, stall) {
				return false
			}
		}
		if held > pollsPerTimeout {
			w.Tally.Settled = w.Tally.Settled || compared
			return true
		}
		w.wait(w.spec.Timeout / pollsPerTimeout)
	}
	return false
}

// giveUpIfDue reports whether to stop waiting for a check that does not hold. If the time to recover is over, it also
// fails the run, or leaves it without a verdict if the protocol is not to blame. After a known failure the wait goes on
// for the other checks.
func (w *World) giveUpIfDue(poll int, s stall) bool {
	if w.someAway() && (!w.hasQuorum() || w.lacksCallees()) {
		return true // the protocol promises nothing, so go on to the phase with all nodes
	}
	if w.spec.Faulty != 0 && w.lacksCallees() {
		w.endWithoutVerdict("only faulty nodes could take a request")
		return true
	}
	waited := w.waitedAt(poll)
	if waited >= w.spec.Recovery/2 && w.recovery.arrivedAt == nil {
		w.recovery.arrivedAt = map[string]time.Duration{}
	}
	if waited < w.spec.Recovery {
		return false
	}
	if waited < w.spec.Recovery+w.extraTime() {
		if poll%(course.Patience*pollsPerTimeout) == 0 {
			probe.Step() // a long recovery is no hang
		}
		return false
	}
	if w.endsAtDeadlock() {
		w.checkLocks()
	}
	switch {
	case w.over:
		return true
	case !w.hasQuorum() && s.check != checkStopped:
		w.Tally.NoVerdict = noQuorum
		return true
	case w.Searching && !w.anyRunConclusive() && s.needsDecision(): // the harness is probably unfinished
		w.endWithoutVerdict("no run had decided or answered anything yet")
	case s.check == checkStopped:
		state, text := w.explainLeak(&w.machines[s.part])
		w.fail(s.check, state, "%s, after %v without faults%s", text, waited.Round(time.Millisecond), w.butLiars())
	case w.someAway():
		w.fail(s.check, "with nodes away", "%s, after %v with %v away and no other fault%s", w.explain(s), waited.Round(time.Millisecond), w.away, w.advice(s))
	default:
		w.fail(s.check, s.state, "%s, after %v without faults%s%s", w.explain(s), waited.Round(time.Millisecond), w.butLiars(), w.advice(s))
	}
	if !w.over {
		w.recovery.passed = append(w.recovery.passed, checkPart{s.check, s.part})
		return false
	}
	w.Facts.Stalled = true
	w.Facts.Repeating = w.repeating()
	w.Trail.endsWithRequests = s.needsDecision() || s.check == checkDurable
	if s.check == checkStopped {
		w.noteWaiters(course.Only(s.part), s.hasStopped())
	} else {
		w.noteWaiters(w.honest(w.recovery.present), false)
	}
	if w.violation != nil && w.Scheduler != nil && probe.Tracing() {
		w.traceWaits()
	}
	return true
}

// butLiars returns the words that follow "without faults" if some nodes are faulty.
func (w *World) butLiars() string {
	if w.spec.Faulty == 0 {
		return ""
	}
	return " but those of " + w.spec.Faulty.String()
}

// repeating returns the kinds of message that have arrived in the last half of the time to recover.
func (w *World) repeating() (kinds []string) {
	for kind, at := range w.recovery.arrivedAt {
		if w.network.clock-at <= w.spec.Recovery/2 {
			kinds = append(kinds, kind)
		}
	}
	slices.Sort(kinds)
	return kinds
}

// extraTime returns how much longer than the default the recovery waits. A timeout that doubles during a fault ends up as
// long as the fault, and may have to run out several times. A node may also wait for a long timer that it has set.
func (w *World) extraTime() time.Duration {
	const (
		mostTasks    = 200_000 // bounds the cost of a real stall
		mostTimeouts = 3600    // of a timer that is worth waiting for
	)
	r := &w.recovery
	if !w.spec.RecoveryGrows || !w.pace.TakesTime() || w.Tally.Tasks-r.firstTasks > mostTasks {
		return 0
	}
	w.noteScheduledTimers()
	return max(3*r.beganAt, min(w.Tally.LongestTimer, mostTimeouts*w.spec.Timeout)).Truncate(w.spec.Timeout)
}

// furthest returns the machine whose clock is ahead of all others.
func (w *World) furthest() *machine {
	furthest := &w.machines[0]
	for id := range w.machines {
		if m := &w.machines[id]; m.clock > furthest.clock {
			furthest = m
		}
	}
	return furthest
}

func (w *World) anyRunConclusive() bool { return w.conclusive || w.Tally.hasResults() }

func (w *World) someAway() bool { return w.recovery.present != w.all() }

// lacksCallees reports whether an operation that the recovery calls is limited to nodes that are away or faulty.
func (w *World) lacksCallees() bool {
	return slices.ContainsFunc(w.recovery.demands.Repeated, func(op int) bool { return w.honest(w.Callees(op)&w.recovery.present) == 0 })
}

const noQuorum = "c.Quorum was false with all nodes present"

// noteQuorum takes the verdict from a run of a search whose checks have held, but could not have failed. If only the
// stalls had none, a c.Quorum that is always false would let a search pass whose other runs happen to recover.
func (w *World) noteQuorum() {
	if w.Searching && !w.over && !w.hasQuorum() {
		w.Tally.NoVerdict = noQuorum
	}
}

// hasQuorum reports whether the present nodes are enough, in the view of each of them.
func (w *World) hasQuorum() bool {
	if w.spec.Quorum == nil {
		return true
	}
	for _, id := range w.recovery.ids {
		m := &w.machines[id]
		m.inspect()
		if m.node != nil && !w.spec.Quorum(m.node, w.recovery.ids) {
			return false
		}
	}
	return true
}

// members returns the present, honest nodes that belong to the cluster, in the view of the node with the longest log.
func (w *World) members() course.Set {
	members := w.honest(w.recovery.present)
	if w.spec.Member == nil {
		return members
	}
	bestInformed := w.nodeWithLongestLog(members)
	if bestInformed == nil {
		return members
	}
	bestInformed.inspect()
	for id := range members.Each {
		if !w.spec.Member(bestInformed.node, id) {
			members &^= course.Only(id)
		}
	}
	return members
}

// nodeWithLongestLog returns the machine of the node that has reached the highest slot, or nil if no node is up.
func (w *World) nodeWithLongestLog(nodes course.Set) (longest *machine) {
	for id := range nodes.Each {
		m := &w.machines[id]
		if m.node == nil {
			continue
		}
		if longest == nil || w.log.ends[id] > w.log.ends[longest.id] {
			longest = m
		}
	}
	return longest
}

// punctualSenders returns the nodes whose messages arrive now. In the recovery, one node is sometimes a little late,
// because nodes in perfect step can split their votes for ever. Real networks have enough jitter to prevent that.
func (w *World) punctualSenders() course.Set {
	if !w.recovery.begun {
		return w.all()
	}
	// Only every second delivery has a late node, so that no message is late twice.
	delivery := w.network.clock / w.Latency()
	if delivery%2 == 0 {
		return w.all()
	}
	late := int(w.recovery.random.Uint64() % uint64(len(w.machines)))
	return w.all() &^ course.Only(late)
}

// noteStarting notes the nodes that are stuck in Start, and so have taken no part in the checks.
func (w *World) noteStarting() {
	for id := range w.honest(w.all()).Each {
		if m := &w.machines[id]; m.process != nil && len(m.holds) == 0 && m.node == nil && w.Tally.Waived == "" {
			w.Tally.Starting |= course.Only(id)
		}
	}
}
