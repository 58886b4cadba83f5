//go:build go1.26

package neighbor

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A fix often takes away the effect of a step: a stale read is rejected, an early acknowledgment is not sent, a bad
// state does not come. So does an edit that turns off the code with the bug. The difference is that after a fix the
// code still runs, elsewhere or without the faults.

// controls is how many runs without faults conclude may make.
const controls = 4

// hasFailed reports whether a scenario records a failure. Any other scenario may just be wrong.
func hasFailed(s *scenario.Scenario) bool {
	return s.Seeds > 0 || s.Run != 0 || hasRecords(s)
}

func hasRecords(s *scenario.Scenario) bool {
	return slices.ContainsFunc(s.Steps, scenario.Step.HasRecord)
}

// conclude sets the remark if the scenario passes, after no neighbor has failed.
func (s *search) conclude() error {
	t := s.best
	if s.Taken || !hasFailed(s.Scenario) || t.guessed || s.distance(t) == useless {
		return nil
	}
	s.Outcome.Played = t.played
	if len(t.losses) == 0 {
		s.Remark = "the steps no longer act as written, but they do " + t.how()
		return nil
	}
	possible, err := s.withoutFaults(t)
	if err == nil {
		err = s.askSource(t)
	}
	if err != nil {
		return err
	}
	var first string
	for _, loss := range t.losses {
		remark, explainsRest := s.explain(t, loss.Step, possible[loss.Step])
		if remark == "" {
			return nil
		}
		first = cmp.Or(first, remark)
		if explainsRest {
			break
		}
	}
	s.Remark = first + ", and no neighbor fails: that counts as a fix"
	return nil
}

// askSource finds out if the code around the first missed trigger runs, which a cover cannot show by itself.
func (s *search) askSource(t *trial) error {
	if t.played.Missed == nil || s.IsRemoved == nil || !s.Scenario.IsShrunk() {
		return nil
	}
	i := t.played.Missed.Step
	state := t.Steps[i].When.State.String()
	if _, runs := s.evaluated[state]; runs {
		return nil
	}
	isRemoved, err := s.IsRemoved(t.Scenario, i)
	if isRemoved {
		s.evaluated[state] = false
	}
	return err
}

// withoutFaults returns what the requests of a trial achieve if nothing disturbs the nodes. Another node may lead
// then, so some runs ask all nodes.
func (s *search) withoutFaults(t *trial) ([]scenario.Effects, error) {
	var batch []*trial
	for run := range controls {
		control := t.calm(run%2 == 1)
		control.Seed += uint64(run / 2)
		batch = append(batch, control)
	}
	possible := make([]scenario.Effects, len(t.Steps))
	err := s.play(batch, func(_ *trial, o wire.Outcome) bool {
		if o.Played != nil {
			for i, achieved := range o.Played.Achieved {
				possible[i] |= scenario.Effects(achieved)
			}
		}
		return true
	})
	return possible, err
}

// calm returns the trial with waits in place of its faults.
func (t *trial) calm(asksAll bool) *trial {
	c := &trial{Scenario: t.Clone()}
	for i := range c.Steps {
		switch s := &c.Steps[i]; s.Verb {
		case scenario.Do:
			if asksAll {
				s.Target = scenario.Target{Kind: scenario.All}
			}
		case scenario.Deliver, scenario.Advance:
		default:
			s.Action = scenario.Action{Verb: scenario.Wait, For: scenario.Open}
		}
	}
	return c
}

// explain says why the loss of step i looks like a fix, or returns "". Without a state or a message the run takes
// another way, which explains the later losses too.
func (s *search) explain(t *trial, i int, possible scenario.Effects) (remark string, explainsRest bool) {
	lost := &t.Steps[i]
	lacks := lost.Achieved &^ scenario.Effects(t.played.Achieved[i])
	hasActed := t.played.Achieved[i] != 0 && (lost.Met == "" || lost.Met == t.played.Met[i])
	switch name := nameIn(lost); {
	case t.missed(i):
		comesElsewhere, runs := s.evaluated[lost.When.State.String()]
		if runs && (!comesElsewhere || s.Scenario.IsShrunk()) { // any edit makes a long run miss some trigger
			return fmt.Sprintf("the trigger %q no longer comes although its code runs", lost.When), true
		}
	case lost.Verb == scenario.Do:
		if possible != 0 && lacks&^possible == 0 {
			return fmt.Sprintf("%q now has its effect only without the faults", lost.Action), false
		}
	case name != "" && !s.saw[name]:
	case lacks == scenario.FollowedWork && hasActed:
		if t.losses[0].Step < i { // it follows from an earlier loss
			return fmt.Sprintf("%q follows no work", lost.Action), false
		}
	case name != "":
		return fmt.Sprintf("%q no longer meets %q although the nodes still use it", lost.Action, name), true
	case lost.Other.Kind != scenario.None && len(s.saw) > 0:
		return fmt.Sprintf("%q meets no message although the nodes work", lost.Action), true
	}
	return "", false
}
