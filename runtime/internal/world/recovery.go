//go:build go1.26

package world

import (
	"math/rand/v2"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/sim"
)

// A recovery is the end of a run. It has a phase in which some nodes stay away, if the input names any, and then a
// phase with all nodes. The first phase finds stalls that the return of a node would hide.
type recovery struct {
	begun   bool
	random  rand.PCG
	present step.Set
	ids     []int // of the present nodes

	// What the current wait demands:
	end       uint64 // members decide a slot from here on
	decisions int    // members have so many of the first decisions
	requests  int    // requests after so many are answered
	asked     int    // the node that has had the latest requests
}

// looksPerTimeout is how often the recovery evaluates its checks.
const looksPerTimeout = 4

// Settle ends the faults, and waits for the checks of liveness.
func (w *World) Settle() *sim.Violation {
	if w.over {
		return w.violation
	}
	w.recovery.begun = true
	w.recovery.random.Seed(w.seed, 0)
	if w.away != 0 {
		w.traceRecovery(w.away)
		rest := w.all() &^ w.away
		w.cut(step.Step{Verb: step.Partition, Nodes: w.away, To: rest})
		w.Tally.Away = w.recoverWith(rest)
	}
	if !w.over {
		w.traceRecovery(0)
		w.recoverWith(w.all())
	}
	return w.violation
}

// recoverWith is a phase of the recovery. It reports whether all checks have held.
func (w *World) recoverWith(present step.Set) bool {
	r := &w.recovery
	r.present = present
	r.ids = r.ids[:0]
	for id := range present.Each {
		r.ids = append(r.ids, id)
	}
	r.requests = len(w.clients.requests)
	r.asked = -1
	w.heal(present)
	w.onNodes(present, (*machine).start)

	// The first decision may have been under way already, so only the second shows that the protocol still works.
	for range 2 {
		r.end = w.log.end
		r.decisions = len(w.log.decisions)
		if !w.awaitWork() {
			return false
		}
	}
	return w.awaitRest()
}

// awaitWork makes requests until the members have done their work, and reports whether they have.
func (w *World) awaitWork() bool {
	next := 0 // the look at which a node gets requests
	for look := 0; !w.over; look++ {
		members := w.members()
		stall := w.unfinished(members)
		if stall.check == "" {
			return true
		}
		if w.givesUp(look, stall) {
			break
		}
		if look == next {
			w.askNext(members)
			next += w.pauseAfter(look)
		}
		w.wait(w.spec.Timeout / looksPerTimeout)
	}
	return false
}

// pauseAfter returns the looks until the next requests. Clients back off at random, up to three timeouts, because
// steady requests can keep proposers interrupting each other for ever.
func (w *World) pauseAfter(look int) int {
	longest := min(1+look/(2*len(w.machines)), 3*looksPerTimeout)
	return 1 + int(w.recovery.random.Uint64()%uint64(longest))
}

// askNext calls the repeated operations on the member whose turn it is, with the first value of each argument.
func (w *World) askNext(members step.Set) {
	r := &w.recovery
	if later := members &^ step.AllOf(r.asked+1); later != 0 {
		members = later
	}
	if members == 0 {
		return
	}
	r.asked = members.First()
	// An operation may cancel the one before it on its node, so each comes last at times.
	ops := w.spec.Repeated
	first := int(r.random.Uint64() % step.MaxOps)
	for i := range ops {
		w.Tally.RecoveryHasAsked = true
		w.take(step.Step{Verb: step.Do, Nodes: step.Only(r.asked), Op: ops[(first+i)%len(ops)]})
	}
}

// awaitRest waits without requests until the final checks have held for a whole timeout, and reports whether they
// have. A single look could come before a message that makes the replicas differ again.
func (w *World) awaitRest() bool {
	hasFinalChecks := w.spec.State != nil || len(w.spec.Finally) > 0
	if !hasFinalChecks && w.spec.Progress {
		return true // the messages that were in flight have arrived
	}
	held := 0
	for look := 0; !w.over; look++ {
		stall, compared := w.unsettled(w.members())
		switch {
		case stall.check == "" && held == looksPerTimeout:
			w.Tally.Settled = w.Tally.Settled || compared
			return true
		case stall.check == "":
			held++
		case w.givesUp(look, stall):
			return false
		default:
			held = 0
		}
		w.wait(w.spec.Timeout / looksPerTimeout)
	}
	return false
}

// givesUp reports whether a wait ends although a check does not hold. It gives the run its verdict.
func (w *World) givesUp(look int, s stall) bool {
	isLate := time.Duration(look)*w.spec.Timeout/looksPerTimeout >= w.spec.Recovery
	switch {
	case w.someAway() && !w.hasQuorum(): // the protocol promises nothing, so the others return
	case !isLate:
		return false
	case !w.hasQuorum():
		w.excuse("c.Quorum was false with all nodes present")
	case w.Searching && !w.conclusive && !w.Tally.Conclusive() && s.needsDecision():
		w.excuse("no run had decided or answered anything yet")
	case w.someAway():
		w.fail(s.check, "with nodes away", "%s, after %v with %v away and no other fault%s", w.explain(s), w.spec.Recovery, w.away, w.advice(s))
	default:
		w.fail(s.check, "", "%s, after %v without faults%s", w.explain(s), w.spec.Recovery, w.advice(s))
	}
	return true
}

func (w *World) someAway() bool { return w.recovery.present != w.all() }

// hasQuorum reports whether the present nodes are enough, in the view of each of them.
func (w *World) hasQuorum() bool {
	if w.spec.Quorum == nil {
		return true
	}
	for _, id := range w.recovery.ids {
		if node := w.machines[id].node; node != nil && !w.spec.Quorum(node, w.recovery.ids) {
			return false
		}
	}
	return true
}

// members returns the present nodes that belong to the cluster, in the view of the one that has decided most.
func (w *World) members() step.Set {
	members := w.recovery.present
	if w.spec.Member == nil {
		return members
	}
	ahead := -1
	for id := range members.Each {
		if w.machines[id].node != nil && (ahead < 0 || w.log.ends[id] > w.log.ends[ahead]) {
			ahead = id
		}
	}
	for id := range members.Each {
		if ahead >= 0 && !w.spec.Member(w.machines[ahead].node, id) {
			members &^= step.Only(id)
		}
	}
	return members
}

// senders returns the nodes whose messages arrive now. In the recovery, one node is sometimes a little late, because
// nodes in perfect step can split their votes for ever, as no real ones do.
func (w *World) senders() step.Set {
	if !w.recovery.begun {
		return w.all()
	}
	isOddRound := w.network.clock/w.latency()%2 == 1 // so no message is late twice
	if !isOddRound {
		return w.all()
	}
	return w.all() &^ step.Only(int(w.recovery.random.Uint64()%uint64(len(w.machines))))
}
