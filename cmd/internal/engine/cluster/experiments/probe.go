package experiments

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A probe tests variants of one step. It runs each with so many seeds that luck seldom hides the failure.
type probe struct {
	*inquiry
	step, tries int
}

// probeOf measures how much the failure depends on luck from a step on. It reports whether that
// is little enough for a cause to be confirmed.
func (q *inquiry) probeOf(step int) (p probe, steady bool) {
	const miss, mostTries = 0.1, 4
	chance := q.Chance(q.Unchanged(), step)
	if chance.Hits < experiment.EnoughHits {
		return probe{q, step, 1}, false
	}
	return probe{q, step, min(rules.Enough(float64(chance.Hits)/float64(chance.Runs), miss), mostTries)}, true
}

func (p probe) fails(v experiment.Variant) bool {
	for n := range p.tries {
		if p.FailsOnce(salted(v, p.step, n)) {
			return true
		}
	}
	return false
}

// isHarmless reports whether a variant has no failure at all. A variant that lacks this failure may have another.
func (p probe) isHarmless(v experiment.Variant) bool {
	return !p.fails(v) && p.Lab.One(salted(v, p.step, 0).InLab()).Ending == wire.OK
}
