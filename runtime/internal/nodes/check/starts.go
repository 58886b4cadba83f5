//go:build go1.27

package check

import "github.com/ijongo/ijongo/runtime/internal/nodes/course"

// starts waits for a member that exits, or that has run before and does not get through c.Start again. The other checks
// do not see such a node. A first c.Start that blocks is more likely a mistake of the harness.
type starts struct {
	*context
	haveRun course.Set
}

func newStarts(c *context) any { return &starts{context: c} }

func (c *starts) observe(e Event) { c.haveRun |= course.Only(e.Node) }

func (c *starts) stall(p *Poll) *Stall {
	if c.isWaived() || p.SomeAway {
		return nil
	}
	for id := range (p.Members & c.haveRun).Each {
		if !c.IsUp(id) && !p.HasPassed(Starts, id) {
			return &Stall{Check: Starts, Index: id, Why: func() string { return c.Absence(id) }}
		}
	}
	return nil
}
