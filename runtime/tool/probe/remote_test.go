//go:build go1.27 && !ijongo_counts

package probe

import "testing"

func TestRemote(t *testing.T) {
	id, counters := Declare(VerbMax, "ticks of the engine's process"), injected.Counters
	defer func() {
		injected.Counters, remote.on, Cov[CovBase] = counters, false, 0
		Enable()
	}()
	injected.Counters = 1
	Remote()
	Enable()
	Begin(0)
	Counters()[0] = 255 // the saturated sum of other processes, which one more would wrap
	Cov[CovBase]++
	MaxUint(id, 0, 9)
	Run{}.Add(Slots, Touch{ID: id, Value: 3})
	Step()
	End()
	if slots := (Run{}).Touched(Slots, nil); Counters()[0] != 255 || len(slots) != 1 || slots[0].Value != 3 || Event() != 1 {
		t.Errorf("counters %v, slots %+v, event %d; want only what was merged, and event 1", Counters(), slots, Event())
	}
}
