//go:build go1.26

package strike

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/states"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// A way is the beginning of an earlier run, up to the step in which a node has visited a rare state. Later runs replay
// it, to explore what can follow that state.
type way struct {
	course  step.Course
	to      *stateLog // the state that the way leads to
	tasks   int       // how many tasks the nodes had begun at that visit
	mixture mixture   // the mixture of the earlier run
	cause   strike    // the last strike before the visit
}

const (
	maxWays     = 512
	maxWaySteps = maxSteps / 2
	risingRuns  = 200 // for how many runs ways are used more often after a max has improved
	runTasks    = 200 // about how many tasks the start and the recovery of a run cost
)

// deservesWay reports whether a state is worth returning to. For a topic such as a max, only the best value is. Any
// other state has to be rare or, in a search with a goal, next to a hole: a bin of a cross that no run has reached.
func (s *Search) deservesWay(at *stateLog) bool {
	if at.Topic.Kind == states.Record {
		return at == at.topic.best
	}
	isRare := float64(at.runs) <= 1+rareShare*float64(s.runs)
	return isRare || (s.seeksStates() && at.holes > 0)
}

// keepWay keeps the steps that have led to the current visit, if they are the shortest known. Sometimes it keeps
// longer steps, because the shortest may lead no further.
func (s *Search) keepWay(to *stateLog) {
	tally := &s.world.Tally
	if !s.deservesWay(to) || tally.Events > maxWaySteps {
		return
	}
	isShortest := to.way == nil || tally.Tasks < to.way.tasks
	if !isShortest && !s.chance(replaceShare) {
		return
	}
	course, ok := s.world.CourseSoFar()
	if !ok {
		return
	}
	isNewRecord := to.runs == 1 && to.Topic.Kind == states.Record
	if isNewRecord {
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
	end := s.ends[s.weightedIndex(s.promises)]
	end.chosen++
	return end.way
}

// promise returns the weight with which chooseWay selects the way to a state. It is high for a state that is next to
// holes, little explored and cheap to reach.
func (l *stateLog) promise() float64 {
	worth := l.topic.weight * (1 + holeWeight*float64(l.holes))
	// A run that has set out from the state explores it more than a run that has only passed it.
	explored := math.Sqrt(float64(l.runs)) + float64(l.chosen)
	cost := float64(l.way.tasks + runTasks)
	return worth / explored / cost
}

// dropWays forgets the ways that are no longer of use, and the oldest if there are too many.
func (s *Search) dropWays() {
	surplus := len(s.ends) - maxWays
	for i, end := range s.ends {
		if i < surplus || !end.guides() || !s.deservesWay(end) {
			end.way = nil
		}
	}
	s.ends = slices.DeleteFunc(s.ends, func(end *stateLog) bool { return end.way == nil })
}

// follow prepares a run that replays a way. Sometimes the run takes only the way's settings and mixture, which have led
// to a rare state once, and draws new steps.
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
	s.run.tasks = int(s.logUniform(leastTail, mostTail))
	if s.chance(sameShare) {
		s.run.mixture = w.mixture
		s.run.repeat = w.cause
	}
}

// arrive handles a visit during the replay of a way. If it is the visit to which the way leads, the replay ends,
// usually with a strike.
func (s *Search) arrive(at *stateLog, node int) {
	r := &s.run
	isEnd := at == r.way.to && s.world.Tally.Tasks >= r.way.tasks
	if !isEnd || !s.canStrike() {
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
