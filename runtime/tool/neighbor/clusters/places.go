//go:build go1.27

package clusters

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// otherPlaces returns variants of f.scenario in which one step acts at another place in the code. In the nearby
// variants, that is a disk call or a statement next to the old place. For the other variants, see busyVariants.
func (f *follower) otherPlaces() (nearby, whileBusy []Variant, err error) {
	const placesPerStep = 12
	if _, err := f.ReadOutline(); err != nil {
		return nil, nil, err
	}
	observations, err := f.observeMovableSteps()
	if err != nil {
		return nil, nil, err
	}
	var nearbyByStep [][]Variant
	for _, o := range observations {
		if o.isLong {
			whileBusy = f.busyVariants(o)
		}
		triggers := f.Around(f.scenario, o.step, o.outcome, placesPerStep)
		nearbyByStep = append(nearbyByStep, movedTo(f.scenario, o.step, triggers))
	}
	return ordered.InTurns(nearbyByStep...), whileBusy, nil
}

// An observation is a run that follows the scenario until a step is due, omits the action of that step, and records
// which places the code goes on to visit.
type observation struct {
	step    int
	outcome wire.Outcome
	isLong  bool // the run went on for long enough that idle code may have got work
}

// observeMovableSteps returns an observation for each of the last steps that could act at another place. Long runs are
// costly, so only the first observation can be long.
func (f *follower) observeMovableSteps() (all []observation, err error) {
	s := f.scenario
	isMovable := func(i int) bool { return mayMove(s, i) }
	for _, i := range stepsToVary(s, isMovable) {
		isFirst := len(all) == 0
		isLong := isFirst && edit.Triggered(s.Steps[i])
		duration := time.Second
		if isLong {
			duration = 10 * time.Second
		}
		skipRecovery := &wire.Shortcut{Cut: true}
		outcome, err := f.census(edit.Watching(s, i, duration), skipRecovery)
		if err != nil {
			return nil, err
		}
		if outcome.Played != nil {
			all = append(all, observation{step: i, outcome: outcome, isLong: isLong})
		}
	}
	return all, nil
}

// busyVariants returns variants in which the observed step acts while the code at its trigger has work to do. After an
// edit, the trigger may come while that code is idle, as when a ticker finds an empty queue.
func (f *follower) busyVariants(o observation) []Variant {
	s := f.scenario
	places := f.Survey(s, o.step, o.outcome)
	return ordered.InTurns(delayedAt(s, o.step, places.Unlocks()), afterAndAt(s, o.step, places.LaterWork()))
}

// movedTo returns a variant for each trigger, in which step i acts at that trigger.
func movedTo(s *scenario.Scenario, i int, triggers []*scenario.Trigger) (all []Variant) {
	for _, t := range triggers {
		c := edit.Recued(s, i, t)
		if t.Kind == scenario.Syscall {
			// The call was chosen near the end of the step's delay. Keeping the delay would count it twice.
			c.Steps[i].Delay = 0
		}
		all = append(all, Variant{Scenario: c, How: labelOtherPlace})
	}
	return all
}

// afterAndAt returns two variants for each statement. In the first, step i waits for the statement and then for its own
// trigger. In the second, the step acts at the statement.
func afterAndAt(s *scenario.Scenario, i int, statements []*scenario.Trigger) (all []Variant) {
	for _, t := range statements {
		after := Variant{Scenario: edit.WithWait(s, i, scenario.Step{When: t}), How: labelLaterVisit}
		at := Variant{Scenario: edit.Recued(s, i, t), How: labelOtherPlace}
		all = append(all, after, at)
	}
	return all
}

// delayedAt handles a step i that pauses or delays a machine. Such a step may have caused a race only indirectly, by
// letting requests queue up, and that depends on the clients' timeouts. A delay where a lock is released provokes the
// race directly. So for each unlock, delayedAt returns a variant in which a delay there replaces the step.
func delayedAt(s *scenario.Scenario, i int, unlocks []*scenario.Trigger) (all []Variant) {
	if verb := s.Steps[i].Verb; verb != scenario.Pause && verb != scenario.Delay {
		return nil
	}
	delay := scenario.Action{Verb: scenario.Delay, Target: scenario.Target{Kind: scenario.It}, By: time.Second}
	for _, t := range unlocks {
		c := s.Clone()
		c.Steps[i] = scenario.Step{When: t, Action: delay}
		c.Cause = "" // the recorded cause describes the replaced step
		all = append(all, Variant{Scenario: c, How: "with a delay after an unlock"})
	}
	return all
}

// mayMove reports whether step i could act at a neighboring place in the code.
func mayMove(s *scenario.Scenario, i int) bool {
	step := s.Steps[i]
	if edit.Triggered(step) {
		return step.When.Kind != scenario.Annotation || step.IsCrash()
	}
	// A timed crash can get a trigger. But after an earlier trigger, that would change which machine "it" means.
	crashesOneMachine := step.IsCrash() && step.Target.Server() != ""
	followsTrigger := slices.ContainsFunc(s.Steps[:i], edit.Triggered)
	return crashesOneMachine && !followsTrigger
}
