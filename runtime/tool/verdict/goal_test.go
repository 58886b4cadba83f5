//go:build go1.27

package verdict

import "testing"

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
