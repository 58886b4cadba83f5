package campaign

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func TestAConfirmationKeepsToTheLimitOfCost(t *testing.T) {
	const limit = 10 * costlyTurns
	for cost, want := range map[wire.Cost]int{
		{Turns: costlyTurns - 1, Limit: costlyTurns}: confirmRuns,
		{Turns: limit}:                   confirmRuns,
		{Turns: limit / 4, Limit: limit}: 4,
		{Turns: 7 * limit, Limit: limit}: 1,
	} {
		s := suspect{Outcome: wire.Outcome{Played: &wire.Played{Cost: &cost}}}
		if got := s.affords(); got != want {
			t.Errorf("%+v: %d runs, want %d", cost, got, want)
		}
	}
}

func TestADearFailureIsConfirmedOnce(t *testing.T) {
	for _, c := range []struct {
		hits, runs int
		cpu, usual time.Duration
		want       bool
	}{
		{1, 1, 15 * time.Second, time.Second, true},
		{0, 1, 15 * time.Second, time.Second, false}, // it is not confirmed yet
		{1, 1, 15 * time.Second, 4 * time.Second, false},
		{2, 2, 4 * time.Second, time.Millisecond, false},
		{2, 2, 6 * time.Second, time.Millisecond, true},
	} {
		so := confirmation{Rate: lab.Rate{Hits: c.hits, Runs: c.runs}, cpu: c.cpu}
		if got := so.tooDear(c.usual); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
