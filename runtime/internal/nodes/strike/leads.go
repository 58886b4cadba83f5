//go:build go1.27

package strike

import (
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file learns which settings, faults and operations lead from a level to the next, and which keep runs from it. As
// in directed swarm testing (Alipour et al., ISSTA 2016), it compares the runs that have a choice with all runs.

// A choice is a value of a setting, or a part of a strike.
type choice struct {
	setting scenario.Choice
	part    part
}

// A tally counts the runs that have been at a level, and those that have got beyond it.
type tally struct {
	all  odds
	with map[choice]*odds
}

type odds struct{ tries, wins float64 }

// note counts a run with some choices.
func (t *tally) note(choices []choice, hasWon bool) {
	if t.with == nil {
		t.with = map[choice]*odds{}
	}
	t.all.note(hasWon)
	for _, c := range choices {
		if t.with[c] == nil {
			t.with[c] = new(odds)
		}
		t.with[c].note(hasWon)
	}
}

func (o *odds) note(hasWon bool) {
	o.tries++
	if hasWon {
		o.wins++
	}
}

// lift returns how many times as often as the others the runs with a choice get beyond the level. It is near 1 until
// a few of them should have done so.
func (t *tally) lift(c choice) float64 {
	const prior = 2 // wins
	with := t.with[c]
	if with == nil || t.all.wins == 0 {
		return 1
	}
	expected := with.tries * t.all.wins / t.all.tries
	return (with.wins + prior) / (expected + prior)
}

// leaveLevel counts the run at a level, which it gets beyond or at which it ends.
func (s *Search) leaveLevel(level int, hasWon bool) {
	r := &s.run
	if level >= r.firstLevel { // an edited way passes the levels below its own again
		for _, setting := range s.Course.Settings {
			r.used = append(r.used, choice{setting: setting})
		}
		l := &r.levels[level]
		l.note(hasWon)
		l.leads.note(r.used, hasWon)
		if hasWon {
			l.near = pool{}
		}
	}
	r.used = r.used[:0]
}

// preferSettings mostly draws the settings of a new run again, in favor of values that lead on from each level. It
// reports whether it has.
func (s *Search) preferSettings(header course.Header, settings []course.Setting) bool {
	if s.run.climb == nil || !s.uses.learning || !s.chance(learnedShare) {
		return false
	}
	for _, setting := range settings {
		s.wayWeights = s.wayWeights[:0]
		for _, value := range setting.Values {
			c := choice{setting: scenario.Choice{Name: setting.Name, Value: value}}
			weight := 1.0
			for i := range s.run.Stages {
				weight *= s.run.levels[i].leads.lift(c)
			}
			s.wayWeights = append(s.wayWeights, weight)
		}
		s.world.Harness.Choose(header, setting, s.weightedIndex(s.wayWeights))
	}
	return true
}

// partWeight returns by how much more than usual the run prefers a part at its level.
func (s *Search) partWeight(p part) float64 {
	if !s.uses.learning {
		return 1
	}
	lift := s.run.levels[s.run.progress.level].leads.lift(choice{part: p})
	return max(lift*lift, leastLift)
}
