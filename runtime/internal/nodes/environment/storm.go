//go:build go1.27

package environment

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file tells a storm, in which messages cause ever more messages, from a burst or the backlog of a partition.

const (
	maxWaiting = 4096 // messages on a link, beyond which a run ends
	overflow   = "more than 4,096 messages waited on a link"

	// The messages of a storm multiply in so many deliveries in a row, and go on doing so after the overflow, until they
	// are stormFactor times as many or have reached mostInStorm.
	stormRounds = 4
	stormFactor = 4
	mostInStorm = network.Capacity - 1

	leastInStorm = 64 // messages in flight, in a run that has reached its limit of memory

	// Or they keep a link at least half full in so many deliveries in a row, within some timeouts after the overflow.
	fullDeliveries    = 32
	drainTimeouts     = 8
	deliveriesPerLook = 2 // the recovery lets one sender be late in every second delivery
)

type storm struct {
	limit  int // of the messages on a link
	rounds int // the latest deliveries in a row after which clearly more messages were in flight than before

	isBeyond bool // a link has passed mostInStorm too
}

// hasGrown reports whether clearly more messages are in flight than before.
func hasGrown(before, now int) bool { return now > before+before/8 }

// noteOverflow ends a run in which a link has passed its limit.
func (tr *transport) noteOverflow() {
	s := &tr.storm
	s.isBeyond = s.limit == mostInStorm
	tr.verdict.endWithoutVerdict(overflow)
}

// noteDelivery is called after each link has delivered its messages, of which there were so many before.
func (tr *transport) noteDelivery(before int) {
	n := tr.network
	switch {
	case tr.triggers.mustStop(): // the delivery is incomplete
	case hasGrown(before, n.Links.InFlight()):
		tr.storm.rounds++
	default:
		tr.storm.rounds = 0
	}
}

// judgeOverflow goes on with a run that an overflow has ended, without faults and requests. It fails if the messages
// keep multiplying, if they keep a link full, or if the nodes do not go quiet. Otherwise it has no verdict.
func (r *recovery) judgeOverflow() {
	if r.tally.NoVerdict != overflow || r.verdict.mistake != nil || r.verdict.halted {
		return
	}
	n := r.network
	r.transport.storm.limit = mostInStorm
	r.verdict.over = false
	r.triggers.inCue = false
	r.triggers.stepsOver = true
	r.stepper.heal(r.current.all())
	atOverflow := n.Links.InFlight()
	r.awaitMultiplying(min(stormFactor*atOverflow, mostInStorm))
	if !r.verdict.over {
		r.awaitDraining()
	}
	if !r.verdict.over {
		r.awaitQuiet()
	}
	if r.transport.storm.isBeyond && hasGrown(atOverflow, n.Links.InFlight()) {
		r.failStorm(fmt.Sprintf("they have grown from %d without faults and requests", atOverflow))
	}
	r.verdict.over = true
}

// awaitMultiplying delivers messages for as long as they multiply, until a target is in flight.
func (r *recovery) awaitMultiplying(target int) {
	n := r.network
	for multiplies := true; multiplies && !r.verdict.over && n.Links.InFlight() < target; multiplies = r.transport.storm.rounds > 0 {
		before := n.Links.InFlight()
		r.transport.deliver(r.current.all(), r.current.all(), true)
		r.transport.noteDelivery(before)
	}
	r.failIfMultiplying()
}

func (r *recovery) failIfMultiplying() {
	if rounds := r.transport.storm.rounds; rounds >= stormRounds {
		r.failStorm(fmt.Sprintf("they have multiplied in %d deliveries in a row", rounds))
	}
}

// awaitDraining lets time pass, and fails the run if a link stays full. Such a storm has only stopped growing because
// something drops messages, as a full socket does.
func (r *recovery) awaitDraining() {
	n := r.network
	r.beginRecovery()
	r.beginPhase(r.current.all())
	full := 0 // deliveries in a row
	for end := r.clocks.Now() + drainTimeouts*r.current.spec.Timeout; !r.verdict.over && (full > 0 || r.clocks.Now() < end); {
		before := r.tally.Messages
		r.stepper.wait(deliveriesPerLook * r.current.latency())
		probe.Step()
		if arrived := r.tally.Messages - before; arrived < maxWaiting || n.Links.Longest() < maxWaiting/2 {
			full = 0
		} else if full += deliveriesPerLook; full >= fullDeliveries {
			r.failStorm(fmt.Sprintf("they have kept a link full for %d deliveries without faults and requests", full))
		}
	}
}

// failStorm fails a run that has no failure yet, even if a limit has ended it.
func (r *recovery) failStorm(evidence string) {
	if r.verdict.violation != nil || r.verdict.violated != nil || r.verdict.mistake != nil {
		return
	}
	kinds := map[string]int{}
	for from := range r.processes.machines {
		for to := range r.processes.machines {
			for _, kind := range r.transport.waitingKinds(from, to) {
				kinds[kind]++
			}
		}
	}
	var most string
	if len(kinds) > 0 {
		most = ", most of them " + check.Commonest(kinds)
	}
	r.verdict.over = false
	r.verdict.failFatally(check.Storm, "", "a storm of messages: %s, and %d are in flight%s", evidence, r.network.Links.InFlight(), most)
}
