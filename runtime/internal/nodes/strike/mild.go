//go:build go1.27

package strike

import (
	"cmp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// This file draws mild runs, which have calls, waits and only a few brief faults; see [environment.Mild].

// planMild lets some new runs be mild, if the harness makes use of that.
func (s *Search) planMild(bounds environment.Mild) {
	r := &s.run
	if !s.world.Learned.AsksMild || r.outage.lasts > 0 || !s.chance(mildShare) {
		return
	}
	r.isMild = true
	r.strikeRate = 0
	r.pointStrikes = 0
	r.callbackStrikes = 0
	r.callShare = s.logUniform(0.02, 0.5)
	s.Course.Away = 0
	// Early moments get as many faults as all later ones, because a handshake comes only once.
	tasks := float64(min(r.length, cmp.Or(s.mildTasks, r.length)))
	moment := int(s.logUniform(1, tasks))
	for range 1 + s.Intn(bounds.Count) {
		r.faultsAt = append(r.faultsAt, moment)
		moment += int(s.logUniform(1, tasks/4+2))
	}
}

// appendMild appends the next step of a mild run.
func (s *Search) appendMild(steps []course.Step) []course.Step {
	r := &s.run
	s.mildTasks = s.world.Tally.Tasks
	hasMessages := s.world.Network.InFlight() > 0
	if len(r.faultsAt) > 0 && s.world.Tally.Tasks >= r.faultsAt[0] && hasMessages {
		fault := s.drawBriefFault()
		bounds := s.world.Spec().Mild
		if s.allows(&fault) && fault.Needs(s.setup().Nodes)&bounds.Faults != 0 {
			r.faultsAt = slices.Delete(r.faultsAt, 0, 1)
			return append(steps, fault)
		}
		if s.chance(0.9) { // the harness may allow none
			return steps
		}
	}
	if ops := len(s.setup().Ops); ops > 0 && s.chance(r.callShare) {
		b := s.newBuilder(steps, victim{node: s.Intn(s.setup().Nodes)})
		op := s.Intn(ops)
		if s.endsSession(op) && !s.forbids(op) && s.world.MayHangUp() && s.chance(lastWritesShare) {
			b.addLastWrites()
		}
		b.addCall(op, b.victim)
		return b.steps
	}
	wait := s.world.Latency() // so that a fault can meet each message
	if !hasMessages {
		wait = time.Duration(s.logUniform(float64(wait), float64(s.setup().Timeout)))
	}
	return append(steps, course.Step{Verb: nemesis.Wait, Time: wholeMilliseconds(wait)})
}

// drawBriefFault returns a fault of a link on which a message waits, or of its receiver.
func (s *Search) drawBriefFault() (fault course.Step) {
	links := 0
	for from := range s.setup().Nodes {
		for to := range s.setup().Nodes {
			if from == to || s.world.Network.Waiting(from, to) == 0 {
				continue
			}
			links++
			if s.Intn(links) == 0 {
				fault = course.Step{Nodes: course.Only(from), To: course.Only(to)}
			}
		}
	}
	if links == 0 {
		return fault
	}
	fault.Verb = oneOf(s.random, nemesis.Lose, nemesis.Lose, nemesis.Lose, nemesis.Duplicate, nemesis.Postpone, nemesis.Hold,
		nemesis.Partition, nemesis.Pause, nemesis.Kill, nemesis.Reset)
	if fault.Verb == nemesis.Pause || fault.Verb == nemesis.Kill {
		fault.Nodes = fault.To
		fault.To = 0
	}
	if fault.Verb == nemesis.Kill {
		fault.Crash.Loses = course.LosesNothing
	}
	if lasts(&fault) {
		longest := s.world.Spec().Mild.Longest
		fault.Ends = true
		fault.For = wholeMilliseconds(time.Duration(oneOf(s.random, 1, s.Float64()) * float64(longest)))
	}
	return fault
}
