//go:build go1.27

package nodes

import (
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A fix may remove the very lock or channel operation that a trigger waits for, as the fix of a nested RLock has to.
// The scenario then needs other evidence that its code still runs. This file looks for a successor: another place of
// the same type, at which the trigger now comes, and which the run reaches only because of the preceding request.

// withSuccessors returns a trial in which the triggers at places that no run has passed wait at their successors. It
// stops at the first loss that it cannot repair.
func (s *search) withSuccessors(t *trial) (*trial, error) {
	for len(t.losses) > 0 && t.missedTrigger(t.losses[0].Step) && s.Scenario.IsShrunk() {
		next, err := s.successor(t, t.losses[0].Step)
		if next == nil || err != nil {
			return t, err
		}
		t = next
	}
	return t, nil
}

// successor returns a trial that has passed with the trigger of step i at a successor, or nil.
func (s *search) successor(t *trial, i int) (*trial, error) {
	old := t.Steps[i].When
	function, isPlace := functionOf(old.Name)
	if _, isPassed := s.evaluated[old.State.String()]; !isPlace || isPassed {
		return nil, nil
	}
	for _, place := range t.played.Places {
		if other, _ := functionOf(place); ownerOf(other) != ownerOf(function) {
			continue
		}
		moved := t.with(waitAt(i, old.Name, place, 1))
		comes, err := s.comes(moved, i)
		isIdle := false // the place is reached without the request too
		if control := moved.withoutRequestBefore(i); comes && control != nil {
			isIdle, err = s.comes(control, i)
		}
		if err != nil || s.isOver() {
			return nil, err
		}
		if comes && !isIdle && s.distance(moved) < s.distance(t) {
			return moved, nil
		}
	}
	return nil, nil
}

// comes plays a trial, and reports whether it passes and the trigger of step i comes.
func (s *search) comes(t *trial, i int) (came bool, err error) {
	err = s.playUntil([]*trial{t}, func(o wire.Outcome) bool {
		came = o.Ending == wire.OK && !t.isRefused() && !t.missedTrigger(i)
		return s.isExpected(o)
	})
	return came, err
}

// withoutRequestBefore returns the trial with a wait in place of the last request before step i, or nil if it has none.
func (t *trial) withoutRequestBefore(i int) *trial {
	for j, step := range slices.Backward(t.Steps[:i]) {
		if step.IsRequest() {
			return t.with(editStep("fewer operations", j, func(s *scenario.Step) {
				s.Action, s.Achieved = edit.Wait, 0
			}))
		}
	}
	return nil
}

// ownerOf returns the type of a method, as in "kv.Log", or the package of another function.
func ownerOf(function string) string {
	parts := strings.Split(strings.NewReplacer("(*", "", ")", "").Replace(function), ".")
	for len(parts) > 2 && literal.MatchString(parts[len(parts)-1]) {
		parts = parts[:len(parts)-1]
	}
	return strings.Join(parts[:len(parts)-1], ".")
}

// literal matches a part that the compiler adds to the name of a function for a literal in it.
var literal = regexp.MustCompile(`^(func|gowrap|deferwrap)?[0-9]+$`)
