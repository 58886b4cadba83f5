//go:build go1.27

package migrate

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

func TestOnlyAScenarioWithoutWorkHasOtherRules(t *testing.T) {
	if got := RulesOf(course.LeastPace()); got != course.UsualRules() {
		t.Errorf("with the least work: %+v", got)
	}
	got := RulesOf(course.Pace{Preempt: 20})
	if got.MostLatency < 24*time.Hour || got.MostHeap < 1<<40 {
		t.Errorf("without work there are limits: %+v", got)
	}
	if got.MostLatency, got.MostHeap = 0, 0; got != (course.Rules{}) {
		t.Errorf("without work there are rules: %+v", got)
	}
}
