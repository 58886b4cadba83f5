//go:build go1.27

package strike

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// This file strikes at places, which are callbacks, locks, channels and accesses. There are far more of them than
// annotations, so they have a budget of their own, which gives each place the same number of strikes however often nodes
// pass it. Accesses have their own too, so that they take no strikes from locks and channels.

// A placePool has the statistics of one sort of place.
type placePool struct {
	visits []uint64 // indexed by Place.Index
	places int      // how many have been visited
	runs   uint64   // that have counted visits
}

// count counts a visit, and returns the chance of a strike there in a run that is meant to have so many.
func (p *placePool) count(at *environment.Place, strikes float64) (chance float64) {
	for len(p.visits) <= at.Index {
		p.visits = append(p.visits, 0)
	}
	if p.visits[at.Index] == 0 {
		p.places++
	}
	p.visits[at.Index]++
	visitsPerRun := float64(p.visits[at.Index]) / float64(p.runs)
	return min(mostChance, strikes/float64(p.places)/visitsPerRun)
}

// drawPace returns the pace of a new run. Slow work mostly matters if goroutines can use the time.
func (s *Search) drawPace(spec *environment.Spec) course.Pace {
	pace := course.LeastPace()
	slowShare := passiveSlowShare
	if spec.Goroutines {
		slowShare = goroutinesSlowShare
		pace.Preempt = oneOf(s.random, 0, 0, 5, 25, 60)
		pace.Everywhere = pace.Preempt > 0 && s.world.Places.HasAccesses && s.chance(accessShare)
	}
	if s.chance(slowShare) {
		latencies := s.logUniform(0.05, 1)
		pace.Work = wholeMilliseconds(time.Duration(latencies * float64(spec.LatencyAt(pace))))
	}
	return pace
}

// Delays reports whether the run strikes at statements.
func (s *Search) Delays() bool {
	return s.run.pointStrikes > 0 && s.Watches() && s.setup().Faults&nemesis.Pauses != 0
}

// Pass learns that a node passes a place, and decides whether to strike there.
func (s *Search) Pass(at *environment.Place, node int) {
	r := &s.run
	pool, strikes := &s.points, r.pointStrikes
	switch {
	case at.Callback != "":
		pool, strikes = &s.callbacks, r.callbackStrikes
	case at.IsAccess:
		pool, strikes = &s.accesses, r.accessStrikes()
	}
	if strikes == 0 || r.way != nil || r.replaying != nil || len(r.queued) > 0 || r.outage.isOn() || !s.model.awaits(at.Name) {
		return
	}
	if !s.chance(pool.count(at, strikes)) || !s.canStrike() {
		return
	}
	s.strikeSteps = s.appendAction(s.strikeSteps[:0], s.actionAt(at), victim{node: node, afterTrigger: true})
	if len(s.strikeSteps) > 0 {
		s.world.Triggers.StrikeAt(at, node, s.strikeSteps)
	}
}

// actionAt draws the action for a place. Mostly it holds the goroutine there, and gives the nodes more work.
func (s *Search) actionAt(at *environment.Place) action {
	a := s.drawAction()
	isCallback := at.Callback != ""
	if isCallback && s.chance(0.2) { // it is struck like an annotation
		return a
	}
	if !s.chance(0.2) {
		a.sent = untouched
		a.fault = noFault
	}
	a.interruption = nemesis.Delay
	if isCallback {
		a.interruption = s.drawCallbackVerb(at, nemesis.Delay, nemesis.Stall)
		a.callback = at.Callback
	}
	if op, ok := s.currentOp(); ok && s.chance(0.3) { // two calls of one operation are the likeliest to race
		a.sequel = callOnce
		a.op = op
	}
	return a
}

// drawCallbackVerb returns one of the verbs that make a callback wait, or else one that the callback also allows.
func (s *Search) drawCallbackVerb(at *environment.Place, waits ...nemesis.Verb) nemesis.Verb {
	switch {
	case at.MayFail && s.chance(0.5):
		return nemesis.Fail
	case at.MayWait:
		return oneOf(s.random, waits...)
	}
	return nemesis.Stall
}

// callbackFault returns a fault of a callback that lasts for a while.
func (s *Search) callbackFault(verb nemesis.Verb, callback string, nodes course.Set) course.Step {
	return course.Step{Verb: verb, Nodes: nodes, Callback: callback, Ends: true, For: s.drawSpan(leastStall)}
}

// anyCallbackFault is callbackFault for a random callback. There has to be one.
func (s *Search) anyCallbackFault(nodes course.Set) course.Step {
	at := oneOf(s.random, s.world.Places.Callbacks...)
	return s.callbackFault(s.drawCallbackVerb(at, nemesis.Stall), at.Callback, nodes)
}

// drawTrouble returns a fault that a node meets when it makes a call, as of a callback or a disk.
func (s *Search) drawTrouble() course.Step {
	node := s.oneNodeOf(course.AllOf(s.setup().Nodes))
	hasFiles := len(s.world.Learned.Files) > 0 || s.world.Learned.HasDirs
	// Without goroutines, a slow disk is little more than a pause.
	hasDiskFaults := hasFiles && s.setup().Goroutines
	others := slices.Collect(s.otherTroubles)
	if len(s.world.Places.Callbacks) > 0 && (!hasDiskFaults && len(others) == 0 || s.chance(0.7)) {
		return s.anyCallbackFault(node)
	}
	for _, v := range others {
		if s.chance(v.Row().Share) {
			return course.Step{Verb: v, Nodes: node, Ends: true, For: s.drawSpan(leastStall)}
		}
	}
	if !hasDiskFaults {
		return course.Step{Verb: nemesis.Nothing}
	}
	return course.Step{Verb: nemesis.SlowDisk, Nodes: node, By: s.drawDelay(), Ends: true, For: s.drawSpan(leastSpan)}
}

// otherTroubles yields the faults that the table gives a share, as far as the harness allows them and could notice them.
func (s *Search) otherTroubles(yield func(nemesis.Verb) bool) {
	for v := range nemesis.Verbs {
		if row := v.Row(); row.Share > 0 && s.setup().Faults&row.Needs != 0 && s.world.Suits(v) && !yield(v) {
			return
		}
	}
}

// varyLoss sometimes lets a power cut treat the files of a node differently.
func (s *Search) varyLoss(c *course.Crash) {
	hasSeveralFiles := len(s.world.Learned.Files) > 1
	switch {
	case c.Loses == course.LosesNothing:
	case hasSeveralFiles && s.chance(0.3):
		c.File = oneOf(s.random, s.world.Learned.Files...)
	case (hasSeveralFiles || s.world.Learned.HasDirs) && s.chance(0.4), s.chance(0.1):
		c.Loses = course.LosesSome
	}
}
