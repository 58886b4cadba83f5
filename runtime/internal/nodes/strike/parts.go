//go:build go1.27

package strike

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file draws the strikes of a climb. An action has a fate, a fault and a sequel, in that order. But the step
// between two stages may need anything, such as stalling two callbacks and then calling an operation. So a strike of a
// climb is a few parts in any order.

// A part is one thing that a strike does.
type part struct {
	kind  partKind
	which int  // the fate, the fault, or the index of the operation or callback
	peer  bool // it acts on a peer of the victim
}

type partKind uint8

const (
	noPart partKind = iota
	fatePart
	faultPart
	callPart
	callbackPart
	timerPart
	delayPart
	stragglerPart
)

// drawPart returns a part, whatever the search has learned. It may be one that the harness does not allow.
func (s *Search) drawPart() part {
	onPeer := s.chance(0.3)
	switch s.Intn(20) {
	case 0, 1, 2, 3:
		if n := len(s.world.Places.Callbacks); n > 0 {
			return part{callbackPart, s.Intn(n), onPeer}
		}
		return part{kind: delayPart}
	case 4, 5:
		return part{kind: faultPart, which: int(oneOf(s.random, restart, restart, restart, crashAtVisit, crashSoon, crash))}
	case 6, 7, 8, 9:
		return part{kind: faultPart, which: int(oneOf(s.random, isolate, isolate, isolatePeer, split, cutOne, deafen, mute))}
	case 10, 11:
		if s.uses.stragglers && s.chance(0.4) {
			return part{kind: stragglerPart}
		}
		return part{kind: fatePart, which: int(oneOf(s.random, delivered, lost, reachOne, late, twice))}
	case 12:
		return part{kind: faultPart, which: int(flood)}
	case 13:
		return part{kind: timerPart}
	case 14: // the first operation of a harness is usually its write
		return part{kind: callPart}
	}
	return part{callPart, s.Intn(max(len(s.setup().Ops), 1)), onPeer}
}

// choosePart draws a few parts, and chooses among them by what has led on from the run's level.
func (s *Search) choosePart() part {
	var parts [8]part
	var weights [len(parts)]float64
	for i := range parts {
		parts[i] = s.drawPart()
		weights[i] = s.partWeight(parts[i])
	}
	return parts[s.weightedIndex(weights[:])]
}

// appendParts appends the steps of one to four parts, as far as the harness allows them.
func (s *Search) appendParts(steps []course.Step, v victim) []course.Step {
	b := s.newBuilder(steps, v)
	for range 1 + s.Intn(4) {
		b.duration = s.drawSpan(leastSpan)
		b.peer = s.oneNodeOf(b.peers)
		b.usePart(s.choosePart(), v.afterTrigger && len(b.steps) == len(steps))
	}
	return b.steps
}

// appendDelay sometimes holds the goroutine that has just passed a stage, if a forbidden place could end the attempt
// before the next stage. Often that goroutine is about to pass the place, as in a race between two of its statements.
func (s *Search) appendDelay(steps []course.Step, v victim) []course.Step {
	r, hold := &s.run, part{kind: delayPart}
	isThreatened := !r.isComplete() && len(r.Stages[r.progress.level].Unless) > 0
	if !s.uses.delays || !isThreatened || !s.chance(min(delayChance*s.partWeight(hold), dueChance)) {
		return steps
	}
	b := s.newBuilder(steps, v)
	b.usePart(hold, v.afterTrigger)
	return b.steps
}

// usePart adds the steps of a part, and notes the part so that the search can learn whether it leads on.
func (b *stepBuilder) usePart(p part, isAtVisit bool) {
	before := len(b.steps)
	b.addPart(p, isAtVisit)
	if c := (choice{part: p}); len(b.steps) > before && !slices.Contains(b.run.used, c) {
		b.run.used = append(b.run.used, c)
	}
}

// addPart adds the steps of a part. Only the first step after a trigger can act at its visit.
func (b *stepBuilder) addPart(p part, isAtVisit bool) {
	node := b.victim
	if p.peer {
		node = b.peer
	}
	switch f := fault(p.which); p.kind {
	case fatePart:
		b.addFate(fate(p.which))
	case faultPart:
		if (f == crashAtVisit || f == crashSoon) && !isAtVisit {
			f = restart
		}
		if !f.isPartition() || b.chance(0.3) {
			b.prepare(f)
		}
		b.addFault(f)
	case callPart:
		if p.which < len(b.setup().Ops) {
			b.addCall(p.which, node)
		}
	case callbackPart:
		at := b.world.Places.Callbacks[p.which]
		step := b.callbackFault(b.drawCallbackVerb(at, nemesis.Stall), at.Callback, node)
		step.AtVisit = isAtVisit && !p.peer
		b.add(step)
	case stragglerPart:
		b.steps = b.appendStraggler(b.steps, b.setup(), b.victim, oneOf(b.random, b.peer, b.peers))
	case timerPart:
		b.addSequel(fireTimer, 0)
	case delayPart:
		if isAtVisit && b.world.Suits(nemesis.Delay) {
			b.interrupt(action{interruption: nemesis.Delay})
		}
	}
}
