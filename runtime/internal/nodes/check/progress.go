//go:build go1.27

package check

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// noMembers explains a stall of a cluster that has removed all its nodes.
const noMembers = "no node is a member"

// progress waits until each member has decided a new slot.
type progress struct{ *context }

func newProgress(c *context) any { return progress{c} }

func (c progress) stall(p *Poll) *Stall {
	if c.isWaived() || !p.Demands.Progress || p.HasPassed(Progress, 0) {
		return nil
	}
	if p.Members == 0 {
		return &Stall{Check: Progress, NeedsAll: true, Why: func() string { return noMembers }}
	}
	for id := range p.Members.Each {
		if c.history.Log.Ends[id] <= p.FirstNewSlot {
			return &Stall{Check: Progress, NeedsAll: true, IsSlow: c.catchesUp(id), Why: func() string { return c.explain(id, p) }}
		}
	}
	return nil
}

// catchesUp reports whether a node is behind, but has reached a new slot in the last quarter of the time to recover.
func (c progress) catchesUp(id int) bool {
	log := &c.history.Log
	isBehind := 0 < log.Ends[id] && log.Ends[id] < log.End
	return isBehind && c.Now()-log.grewAt[id] < c.Recovery/4
}

// explain says why a node has not decided a new slot. The end of a log is its highest slot plus one.
func (c progress) explain(behind int, p *Poll) string {
	end, nodeEnd := c.history.Log.End, c.history.Log.Ends[behind]
	switch {
	case end == 0:
		return "no node has decided anything"
	case c.catchesUp(behind):
		return fmt.Sprintf("%s is still catching up at slot %d, while others are at slot %d", course.Name(behind), nodeEnd-1, end-1)
	case end == p.FirstNewSlot:
		return fmt.Sprintf("no node gets beyond slot %d", end-1)
	case nodeEnd == 0:
		return fmt.Sprintf("%s has decided nothing, while others are at slot %d", course.Name(behind), end-1)
	default:
		return fmt.Sprintf("%s stays at slot %d, while others are at slot %d", course.Name(behind), nodeEnd-1, end-1)
	}
}
