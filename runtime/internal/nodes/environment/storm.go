//go:build go1.27

package environment

import (
	"fmt"
	"maps"
	"slices"
	"strings"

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
	mostInStorm = 60_000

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
func (w *World) noteOverflow() {
	s := &w.network.storm
	s.isBeyond = s.limit == mostInStorm
	w.endWithoutVerdict(overflow)
}

// noteDelivery is called after each link has delivered its messages, of which there were so many before.
func (w *World) noteDelivery(before int) {
	n := &w.network
	switch {
	case w.mustStop(): // the delivery is incomplete
	case hasGrown(before, n.links.InFlight()):
		n.storm.rounds++
	default:
		n.storm.rounds = 0
	}
}

// judgeOverflow goes on with a run that an overflow has ended, without faults and requests. It fails if the messages
// keep multiplying, if they keep a link full, or if the nodes do not go quiet. Otherwise it has no verdict.
func (w *World) judgeOverflow() {
	if w.Tally.NoVerdict != overflow || w.mistake != nil || w.halted {
		return
	}
	n := &w.network
	n.storm.limit = mostInStorm
	w.over = false
	w.watch.inCue = false
	w.watch.stepsOver = true
	w.heal(w.all())
	atOverflow := n.links.InFlight()
	w.awaitMultiplying(min(stormFactor*atOverflow, mostInStorm))
	if !w.over {
		w.awaitDraining()
	}
	if !w.over {
		w.awaitQuiet()
	}
	if n.storm.isBeyond && hasGrown(atOverflow, n.links.InFlight()) {
		w.failStorm(fmt.Sprintf("they have grown from %d without faults and requests", atOverflow))
	}
	w.over = true
}

// awaitMultiplying delivers messages for as long as they multiply, until a target is in flight.
func (w *World) awaitMultiplying(target int) {
	n := &w.network
	for multiplies := true; multiplies && !w.over && n.links.InFlight() < target; multiplies = n.storm.rounds > 0 {
		before := n.links.InFlight()
		w.deliver(w.all(), w.all(), true)
		w.noteDelivery(before)
	}
	w.failIfMultiplying()
}

func (w *World) failIfMultiplying() {
	if rounds := w.network.storm.rounds; rounds >= stormRounds {
		w.failStorm(fmt.Sprintf("they have multiplied in %d deliveries in a row", rounds))
	}
}

// awaitDraining lets time pass, and fails the run if a link stays full. Such a storm has only stopped growing because
// something drops messages, as a full socket does.
func (w *World) awaitDraining() {
	w.beginRecovery()
	w.beginPhase(w.all())
	full := 0 // deliveries in a row
	for end := w.network.clock + drainTimeouts*w.spec.Timeout; !w.over && (full > 0 || w.network.clock < end); {
		before := w.Tally.Messages
		w.wait(deliveriesPerLook * w.Latency())
		probe.Step()
		if arrived := w.Tally.Messages - before; arrived < maxWaiting || w.longestLink() < maxWaiting/2 {
			full = 0
		} else if full += deliveriesPerLook; full >= fullDeliveries {
			w.failStorm(fmt.Sprintf("they have kept a link full for %d deliveries without faults and requests", full))
		}
	}
}

// longestLink returns the most messages that wait on any link.
func (w *World) longestLink() (most int) {
	for from := range w.machines {
		for to := range w.machines {
			most = max(most, w.Waiting(from, to))
		}
	}
	return most
}

// failStorm fails a run that has no failure yet, even if a limit has ended it.
func (w *World) failStorm(evidence string) {
	if w.violation != nil || w.violated != nil || w.mistake != nil {
		return
	}
	kinds := map[string]int{}
	for from := range w.machines {
		for to := range w.machines {
			for _, kind := range w.waitingKinds(from, to) {
				kinds[kind]++
			}
		}
	}
	var most string
	if len(kinds) > 0 {
		most = ", most of them " + commonest(kinds)
	}
	w.over = false
	w.failFatally(checkStorm, "", "a storm of messages: %s, and %d are in flight%s", evidence, w.network.links.InFlight(), most)
}

// commonest returns the name with the highest count.
func commonest(counts map[string]int) string {
	return slices.MaxFunc(slices.Collect(maps.Keys(counts)), func(a, b string) int {
		if counts[a] == counts[b] {
			return strings.Compare(b, a)
		}
		return counts[a] - counts[b]
	})
}
