//go:build go1.26

package strike

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/states"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// A way is the start of a run, whose last step visits a state.
type way struct {
	course  step.Course
	to      *stateLog
	tasks   int     // that the nodes have begun until that visit
	mixture mixture // of the run
	cause   strike  // the last before the visit
}

const (
	maxWays     = 512
	maxWaySteps = maxSteps / 2
	risingRuns  = 200 // for which a max counts as rising after a record
	runTasks    = 200 // is about what the start and the recovery of a run cost
)

// deservesWay reports whether a state is the best of a record, or else rare, or beside a hole of a goal.
func (s *Search) deservesWay(at *stateLog) bool {
	if at.Topic.Kind == states.Record {
		return at == at.topic.best
	}
	return float64(at.runs) <= 1+rareShare*float64(s.runs) || s.seeksStates() && at.holes > 0
}

// keepWay keeps the steps that have led to the current visit, if they are the shortest known. Sometimes it keeps
// longer steps, because the shortest may lead no further.
func (s *Search) keepWay(to *stateLog) {
	tally := &s.world.Tally
	if !s.deservesWay(to) || tally.Events > maxWaySteps {
		return
	}
	if to.way != nil && tally.Tasks >= to.way.tasks && !s.chance(replaceShare) {
		return
	}
	course, ok := s.world.CourseSoFar()
	if !ok {
		return
	}
	if to.runs == 1 && to.Topic.Kind == states.Record {
		s.risingUntil = s.runs + risingRuns
	}
	if to.way == nil {
		s.ends = append(s.ends, to)
	}
	to.way = &way{course: course, to: to, tasks: tally.Tasks, mixture: s.run.mixture, cause: s.run.latest}
}

// chooseWay returns the way that the next run continues, or nil.
func (s *Search) chooseWay() *way {
	s.dropWays()
	share := continuedShare
	if s.seeksStates() || s.runs < s.risingUntil {
		share = aimedShare
	}
	if len(s.ends) == 0 || !s.chance(share) {
		return nil
	}
	s.promises = s.promises[:0]
	for _, end := range s.ends {
		s.promises = append(s.promises, end.promise())
	}
	end := s.ends[s.among(s.promises)]
	end.chosen++
	return end.way
}

// promise is high for a state that is rare, little explored, beside holes and cheap to reach.
func (l *stateLog) promise() float64 {
	worth := l.topic.weight * (1 + holeWeight*float64(l.holes))
	return worth / (math.Sqrt(float64(l.runs)) + float64(l.chosen)) / float64(l.way.tasks+runTasks)
}

// dropWays forgets the ways that are no longer of use, and the oldest if there are too many.
func (s *Search) dropWays() {
	for i, end := range s.ends {
		if i < len(s.ends)-maxWays || !end.guides() || !s.deservesWay(end) {
			end.way = nil
		}
	}
	s.ends = slices.DeleteFunc(s.ends, func(end *stateLog) bool { return end.way == nil })
}

// follow begins a run with the steps of a way, or only with the choices from which those were drawn.
func (s *Search) follow(w *way) {
	s.continued++
	s.setCourse(&w.course)
	if s.chance(againShare) {
		s.Course.Steps = s.Course.Steps[:0]
		s.run.mixture = w.mixture
		s.run.tasks = s.drawLength()
		return
	}
	s.run.way = w
	s.run.replayed.steps = len(w.course.Steps)
	s.run.replayed.tasks = w.tasks
	s.run.tasks = int(s.scale(leastTail, mostTail))
	if s.chance(sameShare) {
		s.run.mixture = w.mixture
		s.run.repeat = w.cause
	}
}

// arrive strikes if a visit is the end of the run's way.
func (s *Search) arrive(at *stateLog, node int) {
	r := &s.run
	if at != r.way.to || s.world.Tally.Tasks < r.way.tasks || !s.canStrike() {
		return
	}
	r.way = nil
	switch {
	case r.repeats(at):
		s.strike(strike{at, r.repeat.action}, node)
	case s.chance(endShare):
		s.strike(strike{at, s.chooseAction(at)}, node)
	default:
		s.world.Strike(at.State, node, nil) // the random steps go on from this moment
	}
}
