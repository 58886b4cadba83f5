//go:build go1.27

package strike

import (
	"math"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/mutate"
)

// The shares are of tasks, whatever a run of each kind costs, and they follow the yield within their bounds.
func TestBudget(t *testing.T) {
	tasksOfRun := [kinds]float64{randomRun: 500, strikingRun: 2000, continuingRun: 200}
	for _, c := range []struct {
		name         string
		yieldOfTask  [kinds]float64
		wantFraction [kinds]float64
	}{
		{"the same yield", [kinds]float64{1, 1, 1}, [kinds]float64{0.45, 0.27, 0.27}},
		{"annotations that yield much", [kinds]float64{1, 100, 100}, [kinds]float64{0.4, 0.3, 0.3}},
		{"annotations that yield nothing", [kinds]float64{1, 0, 0}, [kinds]float64{0.68, 0.16, 0.16}},
		{"only ways yield more", [kinds]float64{1, 0.5, 2}, [kinds]float64{0.49, 0.15, 0.37}},
	} {
		var b budget
		var spent [kinds]float64
		r, all := random{mutate.NewRNG(1, 0, 0)}, 0.0
		for range 50_000 {
			k := kind(r.weightedIndex([]float64{b.weight(randomRun), b.weight(strikingRun), b.weight(continuingRun)}))
			b.note(k, tasksOfRun[k], tasksOfRun[k]*c.yieldOfTask[k])
			spent[k] += tasksOfRun[k]
			all += tasksOfRun[k]
		}
		for k, want := range c.wantFraction {
			if got := spent[k] / all; math.Abs(got-want) > 0.02 {
				t.Errorf("%s: kind %d gets %.2f of the tasks, want %.2f", c.name, k, got, want)
			}
		}
	}
}
