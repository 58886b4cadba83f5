//go:build go1.27

package worker

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestTheBudgetIsKept but for one run, which checks a failure from a saved state.
func TestTheBudgetIsKept(t *testing.T) {
	w := &Worker{Config: wire.Config{Execs: 10}, link: new(Link), Counts: wire.Stats{Execs: 10}}
	for _, test := range []struct {
		now  Attempt
		over bool
	}{{Attempt{}, true}, {Attempt{Again: true}, true}, {Attempt{Failed: true, Again: true}, false}, {Attempt{Failed: true}, true}} {
		if got := w.Over(&test.now); got != test.over {
			t.Errorf("%+v: over is %v", test.now, got)
		}
	}
}
