//go:build go1.27

package check

import (
	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// onlyProposed checks that each decided value is the ID of a request, or has been proposed.
type onlyProposed struct {
	*context
	proposed map[uint64]bool // the hashes of the values
}

func newOnlyProposed(c *context) any {
	check := &onlyProposed{c, map[uint64]bool{}}
	for _, value := range c.Unproposed {
		check.proposed[deep.TypedHash(value)] = true
	}
	return check
}

func (c *onlyProposed) observe(e Event) {
	switch e.Kind {
	case Proposed:
		c.proposed[deep.TypedHash(e.Value)] = true
	case Requested:
		c.proposed[deep.TypedHash(e.Request)] = true
	case Decided:
		if e.isFirst && !c.proposed[e.statement.hash] {
			c.fail(Failure{Check: OnlyProposed},
				"in slot %d, %s decides %v (of type %T), which is neither the ID of a request nor was passed to env.Proposed",
				e.Slot, course.Name(e.Node), e.statement, e.Value)
		}
	}
}
