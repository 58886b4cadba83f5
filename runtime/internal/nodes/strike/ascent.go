//go:build go1.27

package strike

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file plays a run of a climb. The run replays a way to some stage, acts there, and gets a short tail of steps.
// Whenever it gets further, it acts again and gets another tail.

// An ascent is the part of a run that belongs to its climb.
type ascent struct {
	*climb               // nil if the run ignores the stages
	firstLevel int       // that of the way with which the run has begun
	replaying  *stageWay // until its end
	isBrief    bool      // it gets no recovery unless it passes the last stage

	due         bool          // the run has made progress, and has yet to act
	dueAt       int           // the node that has made it
	queued      []course.Step // what another run has done from here, and this one has yet to repeat
	lineage     []*stageWay   // whose steps the run repeats after its next progress, the last one first
	varies      bool          // the next repetition gets further steps
	queuedTasks int           // that those steps have taken in the other run
	used        []choice      // since the run has got to its level
}

// beginAscent prepares a run of a climb.
func (s *Search) beginAscent(c *climb) error {
	if s.uses.restarts {
		c.restartIfDue()
	}
	p := s.choosePool(&c.levels[s.chooseLevel(c)])
	// Without a goal the user wants any bug, and many show only in the checks of the recovery.
	isBrief := s.hasGoal() && s.uses.shortcuts && !s.chance(recoveryShare)
	s.run.ascent = ascent{climb: c, used: s.used[:0], isBrief: isBrief}
	if len(p.ways) == 0 {
		s.copyMixture(0)
		err := s.begin()
		s.run.isMild = false
		s.run.length = int(s.logUniform(leastOpening, mostOpening))
		s.run.due = s.run.waysBeyond(0) != nil
		return err
	}
	w := s.chooseFrom(p)
	isVariation := w.parent != nil && s.uses.variations && s.chance(variationShare)
	if isVariation {
		w = s.chooseAncestor(w)
	}
	s.run.firstLevel = w.grade.level
	s.copyMixture(w.grade.level)
	s.setCourse(&w.course)
	s.run.length = s.drawTail()
	if isEdited := !isVariation && s.editWay(w); !isEdited {
		w.uses++
		s.run.replaying = w
	}
	s.run.replayed.steps = len(s.Course.Steps)
	s.run.replayed.tasks = w.tasks
	return nil
}

func (s *Search) drawTail() int {
	return int(s.logUniform(leastStageTail, mostStageTail))
}

// Advance learns that a node has taken the run further along a suspicion.
func (s *Search) Advance(a probe.Advance, node int) {
	if a.Suspicion >= len(s.climbs) || s.climbs[a.Suspicion] == nil {
		return
	}
	c := s.climbs[a.Suspicion]
	g := grade{level: a.Stage + 1, rank: a.Rank}
	if a.Distance > 0 {
		g = grade{level: a.Stage, rank: c.progress.rank, distance: a.Distance}
	}
	isNewLevel := g.level > c.progress.level
	isFiner := g.level == c.progress.level && s.uses.margins && (g.distance > 0 || g.rank > c.progress.rank)
	if !isNewLevel && !isFiner {
		return
	}
	c.progress = g
	if isNewLevel {
		c.nodes = append(c.nodes, node)
	}
	r := &s.run
	isTurn := r.climb == c
	if r.isBrief && c.isComplete() && c.reached < enoughReached { // the answer to that suspicion needs the checks
		r.isBrief = false
		s.limitAscent()
	}
	if w := r.replaying; isTurn && w != nil {
		if g == w.grade && s.world.Tally.Tasks >= w.tasks {
			s.endReplay()
		}
		return
	}
	if isTurn && isNewLevel {
		s.leaveLevel(g.level-1, true)
	}
	isKept := s.keepStageWay(c, node, isNewLevel)
	hasStepsLeft := len(s.Course.Steps) > s.world.Tally.Events+3 // of an edited way
	if isTurn && (isNewLevel || isKept && g.distance == 0) && !hasStepsLeft {
		r.replayed.steps = len(s.Course.Steps)
		r.replayed.tasks = s.world.Tally.Tasks
		r.length = s.drawTail()
		r.due, r.dueAt, r.queued = true, node, nil
	}
	if isTurn {
		s.limitAscent()
	}
}

// mayAbandon reports whether the run is to end without its recovery, unless it gets further.
func (a *ascent) mayAbandon() bool { return a.isBrief && !a.isComplete() }

// limitAscent lets a brief run end with its tail, even in the middle of a long wait.
func (s *Search) limitAscent() {
	r, tasks := &s.run, 0
	if r.mayAbandon() && r.outage.lasts == 0 {
		tasks = r.replayed.tasks + r.length + r.queuedTasks
	}
	s.world.AbandonAfter(tasks)
}

// endReplay lets the run go on from the end of its way.
func (s *Search) endReplay() {
	r := &s.run
	r.latest, r.since = r.replaying, s.world.Tally.Events
	r.due, r.dueAt, r.replaying = true, r.latest.node, nil
	r.used = r.used[:0]
	s.limitAscent()
}

// keepStageWay keeps the steps so far as a way, and reports whether it has.
func (s *Search) keepStageWay(c *climb, node int, isNewLevel bool) bool {
	p := c.poolFor(c.progress, isNewLevel)
	if p == nil || s.world.Tally.Events > maxWaySteps {
		return false
	}
	// Copying the steps of each run for each suspicion would cost too much.
	if isSideEffect := s.run.climb != c || !isNewLevel; isSideEffect && len(p.ways) >= fewStageWays {
		return false
	}
	steps, ok := s.world.Triggers.CourseUntilNow()
	if !ok {
		return false
	}
	w := &stageWay{
		course: steps, grade: c.progress, node: node, tasks: s.world.Tally.Tasks, mixture: s.run.mixture,
		parent: c.latest, since: min(c.since, len(steps.Steps)),
	}
	p.add(w)
	if isNewLevel {
		c.latest.credit()
		c.latest, c.since = w, len(steps.Steps)
	}
	if l := &c.levels[c.progress.level]; isNewLevel && l.shared < sharedWays {
		l.shared++
		s.run.isWorthSharing = true
	}
	return true
}

// visitInAscent acts at a visit if the run has just made progress, and now and then at other visits of a stage.
func (s *Search) visitInAscent(state *states.State, node int) {
	r := &s.run
	isStage := func(stage probe.Stage) bool { return stage.Place >= 0 && s.table.TopicOf(stage.Place) == state.Topic }
	if r.replaying != nil || r.ended || !slices.ContainsFunc(r.Stages, isStage) || !s.world.Triggers.CanStrike() {
		return
	}
	v := victim{node: node, afterTrigger: true}
	switch {
	case r.due:
		s.strikeSteps = s.appendDue(s.strikeSteps[:0], v)
		s.world.Triggers.Strike(state, node, s.strikeSteps)
		r.since = len(s.Course.Steps) - len(s.strikeSteps)
	case len(r.queued) == 0 && s.chance(stageStrikeChance):
		s.strikeSteps = s.appendStrike(s.strikeSteps[:0], v)
		s.world.Triggers.Strike(state, node, s.strikeSteps)
	}
}

// appendDue appends what the run does right after its progress, which may be nothing.
func (s *Search) appendDue(steps []course.Step, v victim) []course.Step {
	r := &s.run
	r.due, r.queuedTasks = false, 0
	if s.queueRepetition(v) {
		for len(r.queued) > 0 && !r.queued[0].IsCue() {
			steps = s.appendQueued(steps, victim{node: v.node, afterTrigger: v.afterTrigger && len(steps) == 0})
		}
		return steps
	}
	if delayed := s.appendDelay(steps, v); len(delayed) > len(steps) {
		steps, v.afterTrigger = delayed, false // only one step can act at the visit
	}
	if s.chance(dueChance) {
		steps = s.appendStrike(steps, v)
	}
	return s.appendRelease(steps)
}

func (s *Search) appendStrike(steps []course.Step, v victim) []course.Step {
	first := len(steps)
	if s.uses.parts && s.chance(partsShare) {
		steps = s.appendParts(steps, v)
	} else {
		steps = s.appendAction(steps, s.drawAction(), v)
	}
	return s.addLieToStrike(steps, first, v.node)
}

// nextInAscent appends the next steps, and reports whether it has decided them. Otherwise they are random.
func (s *Search) nextInAscent() bool {
	r, c := &s.run, &s.Course
	taken := len(c.Steps)
	if r.replaying != nil {
		s.endReplay()
	}
	switch {
	case r.due: // the progress was no visit, or came where the run could not strike
		c.Steps = s.appendDue(c.Steps, victim{node: r.dueAt})
	case len(r.queued) > 0:
		c.Steps = s.appendQueued(c.Steps, victim{node: r.dueAt})
	case s.isLongEnough():
		if r.mayAbandon() {
			s.world.AbandonAfter(s.world.Tally.Tasks)
			return true
		}
	case s.uses.parts && s.chance(randomPartsChance):
		c.Steps = s.appendParts(c.Steps, s.randomVictim())
	}
	return len(c.Steps) > taken
}

// beginClimbs is called before each run.
func (s *Search) beginClimbs() {
	for _, c := range s.climbs {
		if c != nil {
			c.progress, c.nodes, c.latest, c.since = grade{}, c.nodes[:0], nil, 0
		}
	}
	if s.run.climb != nil {
		s.limitAscent()
	}
}

// endClimbs is called after each run.
func (s *Search) endClimbs() {
	r := &s.run
	cost := float64(s.world.Tally.Tasks + stageOverhead)
	s.played += cost
	for _, c := range s.climbs {
		if c != nil && c.isReached() && s.world.Tally.NoVerdict == "" {
			c.reached++
		}
	}
	if r.climb == nil {
		return
	}
	s.climbed += cost
	r.spent += cost / r.weight()
	s.leaveLevel(r.progress.level, false)
	s.used = r.used
}
