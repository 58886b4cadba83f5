//go:build go1.27

package strike

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
)

// A way is the beginning of an earlier run, up to the step in which a node has visited a rare state. Later runs replay
// it, to explore what can follow that state.
type way struct {
	course  course.Course
	to      *stateStats // the state that the way leads to
	tasks   int         // how many tasks the nodes had begun at that visit
	mixture mixture     // the mixture of the earlier run
	cause   strike      // the last strike before the visit
}

const (
	maxWays       = 512
	maxWaySteps   = maxSteps / 2
	risingRuns    = 200 // for how many runs ways are used more often after a max has improved
	overheadTasks = 200 // about how many tasks the start and the recovery of a run cost
)

// deservesWay reports whether a state is worth returning to. For a topic such as a max, only the best value is. Any
// other state has to be rare or, in a search with a goal, next to a hole: a bin of a cross that no run has reached.
func (s *Search) deservesWay(at *stateStats) bool {
	if at.Topic.Kind == states.Record {
		return at == at.topic.best
	}
	watching := float64(s.runs)
	if at.Topic.Kind == states.Check {
		watching *= s.checksShare
	}
	isRare := float64(at.runs) <= 1+rareShare*watching
	return isRare || (s.seeksStates() && at.holes > 0)
}

// keepWay keeps the steps that have led to the current visit, if they are the shortest known. Sometimes it keeps
// longer steps, because the shortest may lead no further.
func (s *Search) keepWay(to *stateStats) {
	tally := &s.world.Tally
	if !s.deservesWay(to) || tally.Events > maxWaySteps {
		return
	}
	isShortest := to.way == nil || tally.Tasks < to.way.tasks
	if !isShortest && !s.chance(replaceShare) {
		return
	}
	course, ok := s.world.Triggers.CourseSoFar()
	if !ok {
		return
	}
	isNewRecord := to.runs == 1 && to.Topic.Kind == states.Record
	if isNewRecord {
		s.risingUntil = s.runs + risingRuns
	}
	if to.way == nil {
		s.destinations = append(s.destinations, to)
	}
	to.way = &way{course: course, to: to, tasks: tally.Tasks, mixture: s.run.mixture, cause: s.run.lastStrike}
}

// hasWays reports whether some way is still of use.
func (s *Search) hasWays() bool {
	s.dropWays()
	return len(s.destinations) > 0
}

// chooseWay returns the way that the next run continues. There has to be one.
func (s *Search) chooseWay() *way {
	s.wayWeights = s.wayWeights[:0]
	for _, to := range s.destinations {
		s.wayWeights = append(s.wayWeights, to.wayWeight())
	}
	to := s.destinations[s.weightedIndex(s.wayWeights)]
	to.chosen++
	return to.way
}

// wayWeight returns the weight with which chooseWay selects the way to a state. It is high for a state that is next to
// holes, little explored and cheap to reach.
func (st *stateStats) wayWeight() float64 {
	worth := st.topic.weight * (1 + holeWeight*float64(st.holes))
	// A run that has set out from the state explores it more than a run that has only passed it.
	explored := math.Sqrt(float64(st.runs)) + float64(st.chosen)
	cost := float64(st.way.tasks + overheadTasks)
	return worth / explored / cost
}

// dropWays forgets the ways that are no longer of use, and the oldest if there are too many.
func (s *Search) dropWays() {
	surplus := len(s.destinations) - maxWays
	for i, to := range s.destinations {
		isTooOld := i < surplus
		isUseful := to.guides() && s.deservesWay(to)
		if isTooOld || !isUseful {
			to.way = nil
		}
	}
	s.destinations = slices.DeleteFunc(s.destinations, func(to *stateStats) bool { return to.way == nil })
}

// follow prepares a run that replays a way. Sometimes the run takes only the way's settings and mixture, which have led
// to a rare state once, and draws new steps. It always does so if the way is too long to pay for its replay.
func (s *Search) follow(w *way) {
	s.continued++
	s.setCourse(&w.course)
	isNeeded := s.seeksStates() || w.to.Topic.Kind == states.Record
	if isTooLong := w.tasks > mostReplayed && !isNeeded; isTooLong || s.chance(againShare) {
		s.Course.Steps = s.Course.Steps[:0]
		s.run.mixture = w.mixture
		s.run.length = s.drawLength()
		return
	}
	s.run.way = w
	s.run.replayed.steps = len(w.course.Steps)
	s.run.replayed.tasks = w.tasks
	s.run.length = int(s.logUniform(leastTail, mostTail))
	if s.chance(sameShare) { // what has led to the state may also lead further
		s.run.mixture = w.mixture
		s.run.repeat = w.cause
	}
}

// arrive handles a visit during the replay of a way. If it is the visit to which the way leads, the replay ends,
// usually with a strike.
func (s *Search) arrive(at *stateStats, node int) {
	r := &s.run
	// The count of tasks tells the awaited visit from visits of the same state in earlier tasks.
	isEnd := at == r.way.to && s.world.Tally.Tasks >= r.way.tasks
	if !isEnd || !s.canStrike() {
		return
	}
	r.way = nil
	switch {
	case r.repeats(at):
		s.strikeAt(at, node, r.repeat.action)
	case s.chance(endShare):
		s.strikeAt(at, node, s.chooseAction(at))
	default:
		s.world.Triggers.Strike(at.State, node, nil) // a trigger without an action, so that random steps go on from this visit
	}
}
