package flake

import (
	"testing"
	"time"
)

func TestMeterCountsOnlyItsRuns(t *testing.T) {
	ctx, m := withMeter(t.Context())
	charge(ctx, time.Second)
	charge(t.Context(), time.Minute)
	charge(ctx, time.Second)
	if got := m.total(); got != 2*time.Second {
		t.Errorf("the meter has %v, want 2s", got)
	}
}
