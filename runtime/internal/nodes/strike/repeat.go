//go:build go1.27

package strike

import (
	"reflect"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file makes the runs of a climb from earlier ones: it edits a way, or repeats a part of one.

// waysBeyond returns the pool of the ways that have got to the level after some level, or nil if there are none.
func (c *climb) waysBeyond(level int) *pool {
	if level+1 == len(c.levels) || len(c.levels[level+1].first.ways) == 0 {
		return nil
	}
	return &c.levels[level+1].first
}

// copyMixture sometimes takes the mixture of a run that has got beyond a level.
func (s *Search) copyMixture(level int) {
	if p := s.run.waysBeyond(level); p != nil && s.uses.learning && s.chance(0.5) {
		s.run.mixture = oneOf(s.random, p.ways...).mixture
	}
}

// chooseAncestor returns a way that has led to w. The run will take further steps there, and then repeat the rest of w. So it
// finds a bug that needs something between two stages which the suspicion does not name.
func (s *Search) chooseAncestor(w *stageWay) *stageWay {
	r := &s.run
	r.varies = true
	for len(r.lineage) == 0 || w.parent != nil && s.chance(0.6) {
		r.lineage, w = append(r.lineage, w), w.parent
	}
	return w
}

// editWay sometimes changes the course, which is a copy of a way, and reports whether it has.
func (s *Search) editWay(w *stageWay) bool {
	if s.uses.edits && s.chance(editShare) {
		s.editCourse()
		return true
	}
	return s.uses.stragglers && s.chance(stragglerShare) && s.addStraggler(w.node)
}

// editCourse drops some steps of a way, or draws two of its settings again. So the ways of a pool become shorter, and
// differ in more than their ends.
func (s *Search) editCourse() {
	c := &s.Course
	if len(c.Steps) == 0 || s.chance(0.2) {
		s.redrawSettings()
		return
	}
	for range 1 + s.Intn(3) {
		from := s.Intn(len(c.Steps) + 1)
		to := min(from+1+s.Intn(len(c.Steps)/4+1), len(c.Steps))
		kept := slices.DeleteFunc(c.Steps[from:to], func(t course.Step) bool { return !t.IsCue() || t.Verb == nemesis.Wait && s.chance(0.5) })
		c.Steps = slices.Delete(c.Steps, from+len(kept), to)
	}
}

// redrawSettings gives two settings of the course new values, unless its steps might then mean something else.
func (s *Search) redrawSettings() {
	c := &s.Course
	before, err := s.world.Harness.SpecWith(c.Settings)
	if err != nil || len(before.Settings) == 0 { // the run reports the error
		return
	}
	settings := slices.Clone(c.Settings)
	for range 2 {
		setting := oneOf(s.random, before.Settings...)
		i := slices.IndexFunc(settings, func(c scenario.Choice) bool { return c.Name == setting.Name })
		if _, isFixed := s.world.Harness.FixedValue(setting); !isFixed && i >= 0 {
			settings[i].Value = oneOf(s.random, setting.Values...)
		}
	}
	if after, err := s.world.Harness.SpecWith(settings); err == nil && differOnlyInSettings(before.Setup, after.Setup) {
		c.Settings = after.Choices()
	}
}

func differOnlyInSettings(a, b course.Setup) bool {
	a.Settings, b.Settings = nil, nil
	return reflect.DeepEqual(a, b)
}

// queueRepetition sometimes queues the steps that have led beyond the run's level in another run, and reports
// whether it has. The node that had made the latest progress there is exchanged with the victim.
func (s *Search) queueRepetition(v victim) bool {
	r := &s.run
	var w *stageWay
	omitted := 0.0
	if n := len(r.lineage); n > 0 {
		w, r.lineage = r.lineage[n-1], r.lineage[:n-1]
	} else if p := r.waysBeyond(r.progress.level); p != nil && s.uses.repetitions && s.chance(repetitionShare) {
		w, omitted = s.chooseFrom(p), 0.1
	} else {
		return false
	}
	pair := course.Set(0)
	if w.parent != nil {
		pair = course.Only(w.parent.node) ^ course.Only(v.node)
	}
	setup := s.setup()
	exchange := func(nodes course.Set) course.Set {
		if (nodes & pair).Len() == 1 {
			nodes ^= pair
		}
		return nodes & course.AllOf(setup.Nodes)
	}
	hasSameSettings := slices.Equal(w.course.Settings, s.Course.Settings)
	var it course.Set
	for i, t := range w.course.Steps {
		if t.Verb == nemesis.When {
			it = t.Nodes
		}
		if i < w.since || t.Verb == nemesis.When || s.chance(omitted) {
			continue
		}
		t.Resolve(it, course.AllOf(setup.Nodes))
		hadNodes, hadReceivers := t.Nodes != 0, t.To != 0
		t.Nodes, t.To = exchange(t.Nodes), exchange(t.To)
		lacksNodes := hadNodes && t.Nodes == 0 || hadReceivers && t.To == 0
		t.AtVisit = t.AtVisit && len(r.queued) == 0 && v.afterTrigger && t.Nodes == course.Only(v.node)
		if t.AtVisit {
			t.Nodes, t.NodesAre = 0, course.It
		}
		isLateDelay := t.Verb == nemesis.Delay && !t.AtVisit
		if !lacksNodes && !isLateDelay && (hasSameSettings || s.suits(&t)) {
			r.queued = append(r.queued, t)
		}
	}
	if r.varies {
		r.varies = false
		added := []course.Step{{Verb: nemesis.Nothing}, {Verb: nemesis.Wait, Time: wholeMilliseconds(time.Duration(1+s.Intn(3)) * s.world.Latency())}}
		at := s.Intn(len(r.queued) + 1)
		if at == 0 && len(r.queued) > 0 && r.queued[0].AtVisit {
			at = 1
		}
		r.queued = slices.Insert(r.queued, at, added[:1+s.Intn(2)]...)
	}
	r.queuedTasks = w.tasks
	if w.parent != nil {
		r.queuedTasks = max(w.tasks-w.parent.tasks, 0)
	}
	s.limitAscent()
	return len(r.queued) > 0
}

// suits reports whether the current settings allow a step that was drawn under others.
func (s *Search) suits(t *course.Step) bool {
	ops := s.setup().Ops
	lacksCall := t.Verb == nemesis.Do && (t.Op >= len(ops) || t.Args >= ops[t.Op].Combinations())
	return !lacksCall && !t.Verb.IsLie() && s.allows(t)
}

// appendQueued appends the next queued step. One without a verb stands for a strike.
func (s *Search) appendQueued(steps []course.Step, v victim) []course.Step {
	r := &s.run
	next := r.queued[0]
	r.queued = r.queued[1:]
	if next.Verb == nemesis.Nothing {
		return s.appendStrike(steps, v)
	}
	return append(steps, next)
}
