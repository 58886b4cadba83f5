//go:build go1.26

package strike

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/states"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// knowledge is what the runs so far have shown of the states.
type knowledge struct {
	topics []topicLog  // by index
	states []*stateLog // by index
}

type topicLog struct {
	visits uint64
	led    uint64 // new states that have come after a strike at the topic
	cost   uint64 // steps that were drawn after such a strike
}

type stateLog struct {
	*states.State
	visits, strikes uint64
	runs            uint64 // that have visited it
	latestRun       uint64
	way             *way
	chosen          uint64
}

// A way is the start of a run, whose last step visits a state.
type way struct {
	course step.Course
	to     *stateLog
	tasks  int // up to that visit
}

func (s *Search) logOf(state *states.State) *stateLog {
	for len(s.states) <= state.Index {
		s.states = append(s.states, &stateLog{State: s.world.States.States[len(s.states)]})
	}
	return s.states[state.Index]
}

// learn counts a visit, and keeps the way to a rare state.
func (s *Search) learn(log *stateLog) {
	log.visits++
	s.topics[log.Topic.Index].visits++
	if log.latestRun == s.runs {
		return
	}
	log.latestRun = s.runs
	log.runs++
	if log.runs == 1 && s.struck != nil {
		s.topics[s.struck.Topic.Index].led++
	}
	if isRare := log.runs == 1 || 10*log.runs < s.runs; isRare && s.learns() {
		log.way = &way{course: s.Course, to: log, tasks: s.world.Tally.Tasks}
		log.way.course.Steps = slices.Clone(s.Course.Steps)
	}
}

// chooseWay returns the way to a rare state, or nil.
func (s *Search) chooseWay() *way {
	i := s.weighted(len(s.states), func(i int) float64 {
		if log := s.states[i]; log.way != nil && 10*log.runs < s.runs {
			return 1 / float64(log.runs+log.chosen) / float64(log.way.tasks+300)
		}
		return 0
	})
	if i < 0 {
		return nil
	}
	s.states[i].chosen++
	return s.states[i].way
}

// follow begins a course with the steps of a way.
func (s *Search) follow(w *way) {
	steps := append(s.Course.Steps[:0], w.course.Steps...)
	s.Course = w.course
	s.Course.Steps = steps
	s.tasks = w.tasks + s.tasks/2
	s.continued++
}

// Steering returns what the search has reached and tried.
func (s *Search) Steering() *wire.Steering {
	all := &wire.Steering{Runs: s.runs, Replays: s.continued}
	for i, topic := range s.world.States.Topics {
		t := wire.Topic{Name: topic.Name, States: len(topic.States), Led: s.topics[i].led, Cost: s.topics[i].cost}
		for _, state := range topic.States {
			if strikes := s.logOf(state).strikes; strikes > 0 {
				t.Struck++
				t.Strikes += strikes
			}
		}
		all.States += t.States
		all.Struck += t.Struck
		all.Strikes += t.Strikes
		all.Topics = append(all.Topics, t)
	}
	return all
}
