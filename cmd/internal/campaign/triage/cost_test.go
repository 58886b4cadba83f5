package triage

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestAConfirmationKeepsToTheLimitOfCost(t *testing.T) {
	const limit = 10 * costlyTurns
	for cost, want := range map[wire.Cost]int{
		{Turns: costlyTurns - 1, Limit: costlyTurns}: confirmRuns,
		{Turns: limit}:                   confirmRuns,
		{Turns: limit / 4, Limit: limit}: 4,
		{Turns: 7 * limit, Limit: limit}: 1,
	} {
		s := Suspect{Played: &wire.Played{Cost: &cost}}
		if got := s.affords(); got != want {
			t.Errorf("%+v: %d runs, want %d", cost, got, want)
		}
	}
}
