//go:build go1.27

package strike

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// maxSteps bounds a drawn run.
const maxSteps = 4000

// A Search draws runs. It is a [environment.Guide].
type Search struct {
	random
	knowledge
	world     *environment.World
	config    wire.Config
	stateGoal string // the goal whose states guide the runs that belong to no climb, or "" for all states
	uses      mechanisms
	model     *model // the failing run that all runs have to resemble, or nil; see NewLike

	points, accesses, callbacks placePool
	outages, silences           outageBudget
	acceptance                  acceptance
	excuses                     excuses
	lies                        lieBook
	mildTasks                   int // before the recovery of the latest mild run; idle nodes do fewer than a run may have

	budget budget

	climbs          []*climb // by the index of their suspicion; nil for one that is not sought
	climbingShare   float64  // of the tasks
	played, climbed float64  // the tasks of all runs, and of the runs of climbs
	used            []choice // a buffer that ascents reuse

	Course      course.Course // of the latest run
	run         current
	strikeSteps []course.Step // a buffer that strikeAt reuses
	wayWeights  []float64     // a buffer that chooseWay reuses
}

// mechanisms are the parts of the search that a measurement can leave out.
type mechanisms struct {
	rare      bool // a visit of a rare state is more likely to get a strike
	chains    bool // runs replay the way to a rare state, and go on from there
	accepted  bool // calls go where they are likely to be accepted
	favorites bool // some runs repeat a few faults and operations

	// These are parts of a climb.
	restarts    bool // it forgets its ways from time to time
	edits       bool // some runs change a way
	variations  bool // some repeat a way with further steps between two stages
	repetitions bool // some repeat the steps that have led on in another run
	parts       bool // strikes consist of parts in any order
	learning    bool // it prefers the settings, mixtures and parts that have led on
	margins     bool // a narrower miss of a stage, or a better max or min, is progress
	stragglers  bool // messages are put aside before a stage, and arrive after it
	delays      bool // a goroutine is often delayed at a stage, if the next has to come before some other place
	shortcuts   bool // most runs that do not pass the last stage get no recovery
}

// A current has what the search has chosen for the current run.
type current struct {
	mixture
	ascent
	length     int                        // the recovery begins after this many tasks, that is, calls of a node
	replayed   struct{ steps, tasks int } // the size of the replayed way, which does not count towards the length
	ended      bool                       // the run gets no more steps
	way        *way                       // the way that is being replayed; nil once its end is reached
	repeat     strike                     // a strike that the run makes again at most visits of its state
	lastStrike strike                     // the latest strike of the run
	outage     outage
	yield      float64 // see account

	isWorthSharing bool // it has found one of the first ways to a stage
	watchesChecks  bool // see knowledge.checksShare

	hasRounds bool       // a round has begun; see twins.go
	side      course.Set // one side of the latest partition of twins

	isMild    bool
	faultsAt  []int   // the numbers of tasks after which a mild run has its next faults
	callShare float64 // of the steps of a mild run
}

// New returns the search of a worker.
func New(w *environment.World, config wire.Config) *Search {
	has := func(mechanism string) bool { return !slices.Contains(strings.Split(config.Without, ","), mechanism) }
	s := &Search{
		random:     random{mutate.NewRNG(config.Seed, config.Worker, config.Restarts)},
		stateGoal:  config.Goal,
		world:      w,
		config:     config,
		acceptance: acceptance{stats: map[sign]*signStats{}},
		lies:       lieBook{byKey: map[lieKey]*lieStats{}, samples: map[string]int{}},
		uses: mechanisms{
			accepted:  has("accepted"),
			rare:      has("rare"),
			favorites: has("favorites"),
			chains:    has("chains") && config.Steer == wire.SteerOn,

			restarts:    has("restarts"),
			variations:  has("variations"),
			edits:       has("edits"),
			repetitions: has("repetitions"),
			parts:       has("parts"),
			learning:    has("learning"),
			margins:     has("margins"),
			stragglers:  has("stragglers"),
			delays:      has("delays"),
			shortcuts:   has("shortcuts"),
		},
	}
	if has("climbs") && config.Steer == wire.SteerOn {
		s.planClimbs()
	}
	s.knowledge = newKnowledge(w.Learned.States, s.stateGoal)
	for _, round := range w.Learned.States.Named(roundTopic) {
		if w.Harness.MayHaveLiars { // each round is a state of its own, but is no reason for other strikes
			s.topics[round.Index].weight /= mostStatesPerRun
		}
	}
	return s
}

// planClimbs decides which suspicions the search seeks, and how much of it they get.
func (s *Search) planClimbs() {
	goal := s.config.Goal
	s.climbs, s.climbingShare = newClimbs(goal), usualClimbingShare
	if goal == probe.ChangeGoal { // each changed statement becomes a suspicion of one stage
		probe.Run{}.Seek(goal)
		s.climbs = newClimbs(goal)
	}
	if !s.seeksStates() {
		return
	}
	hasSuspicion := slices.ContainsFunc(s.climbs, func(c *climb) bool { return c != nil })
	probe.Run{}.Seek(goal)
	topics := slices.DeleteFunc(slices.Clone(s.world.Learned.States.Topics), func(t *states.Topic) bool { return t.Goal != goal })
	hasOnlyCovers := !slices.ContainsFunc(topics, func(t *states.Topic) bool { return t.Kind != states.Place })
	hasGroup := slices.ContainsFunc(topics, func(t *states.Topic) bool { return t.Item != nil })
	switch {
	case hasSuspicion && !hasGroup: // the suspicion may be wrong, so the other runs are those of a search without a goal
		s.climbs, s.climbingShare, s.stateGoal = newClimbs(goal), goalClimbingShare, ""
	case hasSuspicion || hasOnlyCovers: // Seek has made a suspicion of each cover
		s.climbs, s.climbingShare = newClimbs(goal), leastGoalShare
	}
}

func (s *Search) setup() *course.Setup { return &s.world.Spec().Setup }

// seeksStates reports whether the search has a goal whose states it has to reach. The goal of changed code does not
// count, because most changed code is easy to reach.
func (s *Search) seeksStates() bool { return s.stateGoal != "" && s.stateGoal != probe.ChangeGoal }

// hasGoal reports whether the user has named a goal. With any other search the user wants every bug.
func (s *Search) hasGoal() bool { return s.config.Goal != "" && s.config.Goal != probe.ChangeGoal }

// Run draws and plays a run. The error is a mistake of the harness.
func (s *Search) Run() (*run.Failure, error) {
	s.drawn++
	c := s.chooseClimb()
	if c == nil && s.hasBudget() {
		return s.runOfKind(s.chooseKind())
	}
	s.run = current{mixture: s.drawMixture(strikingShare)}
	if c == nil {
		return s.playFrom(s.hasWays() && s.chance(aimedShare))
	}
	if err := s.beginAscent(c); err != nil {
		return nil, err
	}
	return s.play()
}

// playFrom plays a run that has its mixture, from a way or else from the start.
func (s *Search) playFrom(usesWay bool) (*run.Failure, error) {
	if usesWay {
		s.follow(s.chooseWay())
	} else if err := s.begin(); err != nil {
		return nil, err
	}
	return s.play()
}

// Adopt plays a course from the corpus as it is, and learns the ways to its states.
func (s *Search) Adopt(c *course.Course) (*run.Failure, error) {
	s.run = current{mixture: s.drawMixture(strikingShare), ended: true}
	s.setCourse(c)
	return s.play()
}

func (s *Search) play() (*run.Failure, error) {
	s.beginRun()
	s.beginClimbs()
	defer s.endClimbs()
	leadsToCheck := s.run.way != nil && s.run.way.to.Topic.Kind == states.Check
	s.run.watchesChecks = leadsToCheck || s.isTurnOfChecks()
	if s.run.pointStrikes > 0 {
		s.points.runs++
	}
	if s.run.accessStrikes() > 0 {
		s.accesses.runs++
	}
	if s.run.callbackStrikes > 0 {
		s.callbacks.runs++
	}
	defer s.learnRejections() // also if a node panics
	hasPassed := false
	defer func() { s.learnLies(hasPassed) }()
	hasOutage := s.run.outage.lasts > 0
	v, err := s.world.Lead(&s.Course, s)
	hasPassed = v == nil
	s.silences.noteCost(s.run.outage.isForCheck, s.world.Tally.Tasks, s.world.Waited())
	if !s.run.outage.isForCheck {
		s.outages.noteCost(hasOutage, s.world.Tally.Tasks, s.world.Waited())
	}
	s.tasks += uint64(max(s.world.Tally.Tasks-s.run.replayed.tasks, 0))
	s.retireRecords()
	s.learnExcuses()
	return v, err
}

// setCourse copies a course, so that the run can change it.
func (s *Search) setCourse(c *course.Course) {
	steps := append(s.Course.Steps[:0], c.Steps...)
	s.Course = *c
	s.Course.Steps = steps
}

// begin starts an empty course with random settings, or with the settings of the model.
func (s *Search) begin() error {
	header, spec, err := s.drawSettings()
	if err != nil {
		return err
	}
	const seeds = 10_000_000 // keeps the seeds in scenarios short
	c := course.Course{Seed: uint64(s.Intn(seeds)), Away: header.Away(&spec.Setup)}
	c.Settings = spec.Choices()
	for i, setting := range spec.Settings {
		if _, isFixed := s.world.Harness.FixedValue(setting); !isFixed && !setting.IsInBytes() {
			c.Settings[i].Value = setting.Values[int(c.Seed)%len(setting.Values)]
		}
	}
	c.Pace = s.drawPace(spec)
	if s.model != nil {
		c.Pace = s.model.pace
		c.Settings = s.model.settings
		c.Away = s.model.away
	}
	s.setCourse(&c)
	s.run.length = s.drawLength()
	s.planOutage(&spec.Setup)
	s.planSilence(spec)
	if s.model != nil { // its settings may differ from those of the header
		if spec, err = s.world.Harness.SpecWith(c.Settings); err != nil {
			return err
		}
	}
	if spec.Faulty != 0 {
		s.planLies(spec)
	} else {
		s.planMild(spec.Mild)
	}
	return nil
}

// drawSettings returns a header with random settings, and the harness with those.
func (s *Search) drawSettings() (course.Header, *environment.Spec, error) {
	header := s.world.Harness.HeaderOf(nil)
	s.Fill(header) // with random bytes
	spec, err := s.world.Harness.SpecOf(header)
	if err == nil && s.preferSettings(header, spec.Settings) {
		spec, err = s.world.Harness.SpecOf(header)
	}
	return header, spec, err
}

// drawLength returns the length of a run in tasks.
func (s *Search) drawLength() int {
	switch {
	case s.chance(longShare):
		return int(s.logUniform(mostTasks, longTasks))
	case s.run.strikeRate > 0 && s.seeksStates():
		return int(goalLength * s.logUniform(leastTasks, mostTasks))
	}
	return int(s.logUniform(leastTasks, mostTasks))
}

// A run is measured in tasks, because they are what it costs. These bounds keep its steps in proportion, for nodes
// that do very much or very little in a step.
const (
	mostTasksPerStep = 16
	mostStepsPerTask = 2
)

// isLongEnough reports whether the run has reached its length. The steps and tasks of a replayed way do not count.
func (s *Search) isLongEnough() bool {
	steps := len(s.Course.Steps) - s.run.replayed.steps
	tasks := s.world.Tally.Tasks - s.run.replayed.tasks
	switch {
	case len(s.Course.Steps) >= maxSteps, s.world.Tally.Full:
		return true
	case s.config.Length > 0: // the caller has fixed the number of steps
		return steps >= s.config.Length
	}
	length := min(tasks, steps*mostTasksPerStep)
	length = max(length, steps/mostStepsPerTask)
	return length >= s.run.length
}

// Next appends random steps to the course, unless it is long enough.
func (s *Search) Next() {
	c := &s.Course
	s.run.way = nil // all steps have been taken, so any replay is over
	taken := len(c.Steps)
	if s.run.ended {
		return
	}
	c.Steps = s.appendOutage(c.Steps)
	if len(c.Steps) > taken {
		return
	}
	if s.run.climb != nil && s.nextInAscent() {
		return
	}
	if s.isLongEnough() {
		c.Steps = append(c.Steps, course.Step{Verb: nemesis.Heal}) // or else the recovery would wait for the faults to end
		c.Steps = s.appendCalm(c.Steps)
		s.run.ended = true
		return
	}
	c.Steps = s.appendLiars(s.appendOwed(s.appendDoubleCrash(c.Steps)))
	for len(c.Steps) == taken { // draw again until the harness allows a step
		if s.run.isMild {
			c.Steps = s.appendMild(c.Steps)
		} else {
			c.Steps = s.appendRandom(c.Steps)
		}
	}
	if at := s.run.lastStrike.at; at != nil {
		at.topic.stepsAfter += uint64(len(c.Steps) - taken)
	}
}

// IsWorthSharing reports whether other workers should get the latest run, although it may have reached nothing new.
func (s *Search) IsWorthSharing() bool { return s.run.isWorthSharing }

// Watches reports whether the search uses states at all.
func (s *Search) Watches() bool { return s.config.Steer != wire.SteerOff }

// WatchesChecks reports whether the run may strike at checks.
func (s *Search) WatchesChecks() bool { return s.run.watchesChecks }
