//go:build go1.27

package check

import "github.com/ijongo/ijongo/runtime/internal/nodes/course"

// fresh checks that no request is answered as of an earlier slot than a client had seen before the request was made.
type fresh struct{ *context }

func newFresh(c *context) any { return fresh{c} }

func (c fresh) observe(e Event) {
	before := c.history.Requests[e.Request-1].before
	if e.Slot > 0 || before.slot > 0 { // among answers that all have the slot 0, none can go back
		c.evidence.HasSlot = true
		c.evidence.NoteMade(Fresh, "")
	}
	if e.Slot < before.slot {
		c.fail(Failure{Check: Fresh}, "%s answers %s as of slot %d, but %s was answered as of slot %d before that request was made",
			course.Name(e.Node), c.history.RequestName(e.Request), e.Slot, c.history.RequestName(before.request), before.slot)
	}
}
