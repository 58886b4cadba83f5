//go:build go1.26

package environment

import (
	"maps"
	"slices"
	"strings"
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
)

type storm struct {
	limit  int // of the messages on a link
	rounds int // the latest deliveries in a row after which clearly more messages were in flight than before
}

// noteDelivery is called after each link has delivered its messages, of which there were so many before.
func (w *World) noteDelivery(before int) {
	n := &w.network
	switch {
	case w.mustStop(): // the delivery is incomplete
	case n.links.InFlight() > before+before/8:
		n.storm.rounds++
	default:
		n.storm.rounds = 0
	}
}

// judgeOverflow goes on with a run that an overflow has ended, without faults and requests. If the messages keep
// multiplying, the run fails. Otherwise it stays excused.
func (w *World) judgeOverflow() {
	if w.Tally.Excused != overflow || w.mistake != nil || w.halted {
		return
	}
	n := &w.network
	n.storm.limit = mostInStorm
	w.over = false
	w.watch.inCue = false
	w.watch.stepsOver = true
	w.heal(w.all())
	target := min(stormFactor*n.links.InFlight(), mostInStorm)
	for multiplies := true; multiplies && !w.over && n.links.InFlight() < target; multiplies = n.storm.rounds > 0 {
		before := n.links.InFlight()
		w.deliver(w.all(), w.all(), true)
		w.noteDelivery(before)
	}
	if w.violation == nil && w.violated == nil && n.storm.rounds >= stormRounds {
		kinds := map[string]int{}
		for from := range w.machines {
			for to := range w.machines {
				for _, kind := range w.waitingKinds(from, to) {
					kinds[kind]++
				}
			}
		}
		w.over = false
		w.fail(checkStorm, "", "a storm of messages: they have multiplied in %d deliveries in a row, and %d are in flight, most of them %s",
			n.storm.rounds, n.links.InFlight(), commonest(kinds))
	}
	if w.violation != nil {
		w.Tally.Excused = ""
	}
	w.over = true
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
