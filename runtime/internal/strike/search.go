//go:build go1.26

package strike

import (
	"slices"
	"strings"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/internal/world"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/sim"
)

// maxSteps bounds a drawn run.
const maxSteps = 4000

// A Search draws runs. It is a [world.Guide].
type Search struct {
	random
	knowledge
	world  *world.World
	config wire.Config
	uses   mechanisms
	model  *model // or nil

	Course   step.Course // of the latest run
	run      run
	actions  []step.Step // memory for strike
	promises []float64   // memory for chooseWay
}

// mechanisms are the kinds of feedback, which a measurement can leave out.
type mechanisms struct{ rare, untried, chains bool }

// A run is what the search has chosen for the current run.
type run struct {
	mixture
	tasks    int                        // after which the recovery begins
	replayed struct{ steps, tasks int } // of its way, which do not count for that
	ended    bool                       // it gets no more steps
	way      *way                       // that it replays, until it has got to the end
	repeat   strike                     // that it makes again at most visits of its state
	latest   strike                     // that it has made
	putOff   []action                   // for wire.SteerMoments
}

// New returns the search of a worker.
func New(w *world.World, config wire.Config) *Search {
	uses := func(mechanism string) bool {
		return config.Steer != wire.SteerBlind && !slices.Contains(strings.Split(config.Without, ","), mechanism)
	}
	return &Search{
		random:    random{mutate.NewRNG(config.Seed, config.Worker, config.Restarts)},
		knowledge: newKnowledge(w.States, config.Goal),
		world:     w,
		config:    config,
		uses:      mechanisms{rare: uses("rare"), untried: uses("untried"), chains: uses("chains") && config.Steer == wire.SteerOn},
	}
}

func (s *Search) setup() *step.Setup { return &s.world.Spec().Setup }

// seeksStates reports whether the search has a goal whose states it is to reach. Changed code is mostly easy to reach.
func (s *Search) seeksStates() bool { return s.config.Goal != "" && s.config.Goal != ijon.ChangeGoal }

// Run draws and plays a run. The error is a mistake of the harness.
func (s *Search) Run() (*sim.Violation, error) {
	s.drawn++
	s.run = run{mixture: s.drawMixture()}
	if way := s.chooseWay(); way != nil {
		s.follow(way)
	} else if err := s.begin(); err != nil {
		return nil, err
	}
	return s.play()
}

// Adopt plays a course from the corpus as it is, and learns the ways to its states.
func (s *Search) Adopt(c *step.Course) (*sim.Violation, error) {
	s.run = run{mixture: s.drawMixture(), ended: true}
	s.setCourse(c)
	return s.play()
}

func (s *Search) play() (*sim.Violation, error) {
	s.beginRun()
	v, err := s.world.Lead(&s.Course, s)
	s.tasks += uint64(max(s.world.Tally.Tasks-s.run.replayed.tasks, 0))
	s.retireRecords()
	return v, err
}

// setCourse copies a course, so that the run can change it.
func (s *Search) setCourse(c *step.Course) {
	steps := append(s.Course.Steps[:0], c.Steps...)
	s.Course = *c
	s.Course.Steps = steps
}

// begin starts an empty course with random settings, or with those of the model.
func (s *Search) begin() error {
	header := make(step.Header, s.world.Format.Config)
	s.Fill(header)
	spec, err := s.world.SpecOf(header)
	if err != nil {
		return err
	}
	c := step.Course{Seed: uint64(s.Intn(1e7)), Away: header.Away(&spec.Setup)}
	for _, setting := range spec.Settings {
		c.Settings = append(c.Settings, scenario.Choice{Name: setting.Name, Value: setting.Values[setting.Chosen]})
	}
	if s.model != nil {
		c.Settings = s.model.settings
		c.Away = s.model.away
	}
	s.setCourse(&c)
	s.run.tasks = s.drawLength()
	return nil
}

func (s *Search) drawLength() int {
	switch {
	case s.chance(longShare):
		return int(s.scale(mostTasks, longTasks))
	case s.run.strikes > 0:
		return int(strikingLength * s.scale(leastTasks, mostTasks))
	}
	return int(s.scale(leastTasks, mostTasks))
}

// A run is measured in tasks, because they are what it costs. These bounds keep its steps in proportion, for nodes
// that do very much or very little in a step.
const (
	mostTasksPerStep = 16
	mostStepsPerTask = 2
)

func (s *Search) isLongEnough() bool {
	steps := len(s.Course.Steps) - s.run.replayed.steps
	tasks := s.world.Tally.Tasks - s.run.replayed.tasks
	switch {
	case len(s.Course.Steps) >= maxSteps:
		return true
	case s.config.Length > 0:
		return steps >= s.config.Length
	}
	return max(steps/mostStepsPerTask, min(tasks, steps*mostTasksPerStep)) >= s.run.tasks
}

// Next appends random steps to the course, unless it is long enough.
func (s *Search) Next() {
	c := &s.Course
	s.run.way = nil
	taken := len(c.Steps)
	if s.run.ended {
		return
	}
	if s.isLongEnough() {
		c.Steps = append(c.Steps, step.Step{Verb: step.Heal}) // or else the recovery would wait for the faults to end
		s.run.ended = true
		return
	}
	c.Steps = s.appendPutOff(c.Steps)
	for len(c.Steps) == taken {
		c.Steps = s.appendRandom(c.Steps)
	}
	if at := s.run.latest.at; at != nil {
		at.topic.cost += uint64(len(c.Steps) - taken)
	}
}

// Watches reports whether the search uses states at all.
func (s *Search) Watches() bool { return s.config.Steer != wire.SteerOff }
