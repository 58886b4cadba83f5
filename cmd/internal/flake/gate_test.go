package flake

import (
	"context"
	"testing"
	"time"
)

func TestBudget(t *testing.T) {
	for _, c := range []struct {
		test   string
		budget time.Duration
		runs   int
		over   bool
	}{
		{"TestFine", time.Nanosecond, 1, true},
		{"TestFine", time.Hour, 5, false},
		{"TestSkip", time.Nanosecond, 1, false},
		{"TestBroken", time.Nanosecond, 1, true},
	} {
		tests := make(chan []*Test, 1)
		tests <- fakes(t, c.test)
		close(tests)
		s := Search{Seeds: Upto(5), Budget: c.budget, Workers: 2, Found: func(*Flake) {}}
		trials, err := s.Run(context.Background(), tests)
		if err != nil {
			t.Fatal(err)
		}
		got := trials[0]
		if got.Runs != c.runs || got.OverBudget != c.over || len(got.Flakes) != got.Failed {
			t.Errorf("%s with %v: %d runs, over budget %t, %d flakes of %d failures; want %d, %t, and every failure explained",
				c.test, c.budget, got.Runs, got.OverBudget, len(got.Flakes), got.Failed, c.runs, c.over)
		}
	}
}

// A race that fails under some order of goroutines also fails, by chance, with another clock.
func TestRaceExplainsCondition(t *testing.T) {
	racy, clock := &Flake{Kind: Racy}, &Flake{Kind: Flaky, Conditions: []Condition{{Name: "clock"}}}
	for _, order := range [][]*Flake{{racy, clock}, {clock, racy}} {
		var trial Trial
		for _, f := range order {
			trial.learn(f, DefaultMaxDelay)
		}
		if len(trial.Flakes) != 1 || trial.Flakes[0] != racy {
			t.Errorf("after a %s finding: %d findings, want the race alone", order[0].Kind, len(trial.Flakes))
		}
	}
}

// One seed of a test that passes only when it is disturbed does not blame the simulator.
func TestOneSeedOfHastyTest(t *testing.T) {
	const want = "RACY TestHasty, 0 needed: m_test.go:21: too fast\n"
	if got, _ := search(t, 1, fakes(t, "TestHasty")...); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
