//go:build go1.27

package migrate

import (
	"math"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// RulesOf returns the rules of a run with some pace. A scenario without the line "work" may have been saved before
// there were any, and fails again only without them.
func RulesOf(p course.Pace) course.Rules {
	if p.TakesTime() {
		return course.UsualRules()
	}
	return course.Rules{MostLatency: math.MaxInt64, MostHeap: math.MaxUint64}
}
