//go:build go1.26

package strike

import (
	"slices"
	"strings"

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
	world   *world.World
	config  wire.Config
	without []string

	runs, continued uint64
	knowledge

	// Of the current run:
	Course  step.Course
	mixture mixture
	rules   []rule
	eager   bool // it also strikes at rare states without a rule
	from    *way // that it continues, until it has got there
	tasks   int  // after which the recovery begins
	putOff  []action
	struck  *stateLog // at the latest strike

	header  step.Header // memory for begin
	actions []step.Step // memory for strike
}

// New returns the search of a worker.
func New(w *world.World, config wire.Config) *Search {
	s := &Search{
		random:  random{mutate.NewRNG(config.Seed, config.Worker, config.Restarts)},
		world:   w,
		config:  config,
		without: strings.Split(config.Without, ","),
		header:  make(step.Header, w.Format.Config),
	}
	s.topics = make([]topicLog, len(w.States.Topics))
	return s
}

func (s *Search) uses(mechanism string) bool { return !slices.Contains(s.without, mechanism) }

func (s *Search) learns() bool { return s.config.Steer == wire.SteerOn }

func (s *Search) setup() *step.Setup { return &s.world.Spec().Setup }

// Run draws and plays a run, which s.Course then replays. The error is a mistake of the harness.
func (s *Search) Run() (*sim.Violation, error) {
	s.runs++
	s.tasks = int(s.scale(leastTasks, mostTasks))
	s.rules = s.rules[:0]
	s.putOff = s.putOff[:0]
	s.struck = nil
	s.from = nil
	if s.learns() && s.uses("chains") && s.chance(continuedShare) {
		s.from = s.chooseWay()
	}
	if s.from != nil {
		s.follow(s.from)
	} else if err := s.begin(); err != nil {
		return nil, err
	}
	strikes := s.Watches() && s.chance(strikingShare)
	s.eager = strikes && s.config.Steer != wire.SteerBlind && s.uses("rare") && s.chance(rareShare)
	if strikes {
		s.drawRules()
	}
	s.mix(len(s.rules) > 0 && s.chance(calmShare))
	return s.world.Lead(&s.Course, s)
}

// begin starts a course with random settings.
func (s *Search) begin() error {
	s.Fill(s.header)
	spec, err := s.world.SpecOf(s.header)
	if err != nil {
		return err
	}
	c := &s.Course
	*c = step.Course{Seed: s.RNG.Next() >> 40, Away: s.header.Away(&spec.Setup), Steps: c.Steps[:0]}
	for _, setting := range spec.Settings {
		c.Settings = append(c.Settings, scenario.Choice{Name: setting.Name, Value: setting.Values[setting.Chosen]})
	}
	return nil
}

// Next appends random steps to the course, unless it is long enough.
func (s *Search) Next() {
	c := &s.Course
	s.from = nil
	taken := len(c.Steps)
	if s.isLongEnough() {
		return
	}
	if len(s.putOff) > 0 && s.chance(0.2) {
		c.Steps = s.appendAction(c.Steps, s.putOff[0], victim{node: s.world.LatestSender()})
		s.putOff = slices.Delete(s.putOff, 0, 1)
	}
	for len(c.Steps) == taken {
		c.Steps = s.appendRandom(c.Steps)
	}
	if s.struck != nil {
		s.topics[s.struck.Topic.Index].cost += uint64(len(c.Steps) - taken)
	}
}

func (s *Search) isLongEnough() bool {
	steps := len(s.Course.Steps)
	if s.config.Length > 0 {
		return steps >= min(s.config.Length, maxSteps)
	}
	return steps >= maxSteps || s.world.Tally.Tasks+steps/4 >= s.tasks
}

// Watches reports whether the search uses states at all.
func (s *Search) Watches() bool { return s.config.Steer != wire.SteerOff }
