//go:build go1.27

package check

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/common/consistency"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// converged waits until all members have the same state.
type converged struct{ *context }

func newConverged(c *context) any { return converged{c} }

func (c converged) stall(p *Poll) *Stall {
	if c.isWaived() || p.Members.Len() < 2 || p.HasPassed(Converged, 0) {
		return nil
	}
	first := p.Members.First()
	state := c.stateOf(first)
	for id := range (p.Members &^ course.Only(first)).Each {
		if other := c.stateOf(id); other != state {
			return &Stall{Check: Converged, NeedsAll: true, Why: func() string {
				a, b := consistency.FirstDifference(state, other)
				return fmt.Sprintf("%s has %q where %s has %q", course.Name(first), a, course.Name(id), b)
			}}
		}
	}
	if state != "" { // agreement on an empty state shows nothing
		p.HadSubject, c.evidence.Compared = true, true
	}
	return nil
}

func (c converged) stateOf(id int) string {
	if !c.IsUp(id) {
		return "Start has not returned on " + course.Name(id)
	}
	return c.State(c.Node(id))
}
