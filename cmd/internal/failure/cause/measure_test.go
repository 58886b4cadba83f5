package cause

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestLastWait(t *testing.T) {
	p := &wire.Played{Acted: []time.Duration{time.Second}, Digest: wire.Digest{Length: int64(time.Minute)}}
	if all, cut := lastWait(p, 1), lastWait(p, 2); all != time.Second || cut != time.Minute {
		t.Errorf("a run has waited until %v if all steps have acted, and until %v if one has not", all, cut)
	}
}
