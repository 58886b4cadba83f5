//go:build go1.27

package verdict

import (
	"testing"
	"time"
)

func TestGoals(t *testing.T) {
	for _, c := range []struct {
		goal    Goal
		answer  Answer
		verdict Verdict
	}{
		{Goal{}, NotReached, Inconclusive},
		{Goal{Reached: 9}, Undecided, Inconclusive},
		{Goal{Reached: 9, Passed: 1}, Held, Passed},
		{Goal{Reached: 9, Passed: 2, AtLeast: 3}, Undecided, Inconclusive},
		{Goal{Reached: 9, Passed: 9, Ways: 2, AtLeast: 3}, Undecided, Inconclusive},
		{Goal{Reached: 9, Passed: 9, Bounds: Bounds{Faults: []FaultBound{{Kind: "lose", Needed: true}}}}, Undecided, Inconclusive},
		{Goal{Reached: 9, Passed: 9, Bounds: Bounds{Checks: []CheckBound{{Name: "equal", Needed: true}}}}, Undecided, Inconclusive},
		{Goal{Reached: 9, BrokenAsKnown: true}, BreaksAsKnown, Passed},
		{Goal{Reached: 9, Passed: 8, Broken: true}, Breaks, Failed},
	} {
		a := Account{Runs: 10, Goals: Goals{c.goal}}
		if c.goal.Broken {
			a.Failures++
		}
		if c.goal.Answer() != c.answer || a.Verdict() != c.verdict {
			t.Errorf("%+v: %s and %s, want %s and %s", c.goal, c.goal.Answer(), a.Verdict(), c.answer, c.verdict)
		}
	}
}

func TestGoalHoldsInAnyShard(t *testing.T) {
	first := Goals{{Name: "a"}, {Name: "b"}, {Name: "c", Reached: 1, Passed: 1, AtLeast: 2}}
	second := Goals{{Name: "c", Reached: 1, Passed: 1, AtLeast: 2}, {Name: "a", Reached: 2, Passed: 1}}
	if open := first.Plus(second).Open(); len(open) != 1 || open[0].Name != "b" {
		t.Errorf("open: %+v, want only b", open)
	}
	if len(first.Open()) != 3 {
		t.Errorf("Plus has changed its receiver: %+v", first)
	}
}

func TestShardsEarnAnAnswerTogether(t *testing.T) {
	shard := func(kill, pause uint64) Goals {
		return Goals{{Name: "a", Reached: 1, Passed: 1, Bounds: Bounds{Faults: []FaultBound{
			{Kind: "kill", Needed: true, Limit: time.Minute, Tried: 1, AtLimit: kill},
			{Kind: "pause", Needed: true, Limit: time.Minute, Tried: 1, AtLimit: pause},
		}}}}
	}
	first := shard(1, 0)
	if got := first.Plus(shard(0, 1))[0].Answer(); got != Held {
		t.Errorf("with both long faults: %s", got)
	}
	if got := first.Plus(shard(1, 0))[0].Answer(); got != Undecided {
		t.Errorf("without a long pause: %s", got)
	}
}
