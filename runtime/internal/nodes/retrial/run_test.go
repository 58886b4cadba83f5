//go:build go1.27

package retrial

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// No scenario can state the duration of a crash that waits for a call, so a failure of such a run would not replay.
func TestOnlyAFaultWithAFixedBeginningGetsADuration(t *testing.T) {
	for before, want := range map[course.Call]time.Duration{course.NoCall: time.Minute, course.NoCall + 1: 0} {
		base := course.Course{Steps: []course.Step{{Verb: nemesis.Kill, Nodes: course.Only(0), Crash: course.Crash{Before: before}}}}
		r := New(nil, nil, base, trial.Order{Prolonged: new(wire.PastFault), Lasts: time.Minute})
		if s := r.Course.Steps[0]; s.For != want || s.Ends != (want > 0) || base.Steps[0].Ends {
			t.Errorf("before the call %v: got %+v from %+v", before, s, base.Steps[0])
		}
	}
}
