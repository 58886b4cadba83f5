package shrinker

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/engine/cluster/narrow"
)

func TestStretchedPacketsKeepTheirOrder(t *testing.T) {
	r := lateRun{original: parse("ijongo scenario 3 for a cluster\nat 1s: jitter a to b by 4s for 4s"),
		Calls: []narrow.Call{{Late: 2 * time.Second}, {Late: time.Second}}}
	got := r.stretched().Calls
	if got[0].Late != 4*time.Second || got[1].Late != 3*time.Second {
		t.Errorf("got the delays %v and %v, want 4s and 3s", got[0].Late, got[1].Late)
	}
	if r.Calls[0].Late != 2*time.Second {
		t.Errorf("the original delay has become %v", r.Calls[0].Late)
	}
}
