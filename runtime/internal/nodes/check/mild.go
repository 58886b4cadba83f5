//go:build go1.27

package check

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Stopping is the reason for which the checks are waived while the recovery stops the nodes.
const Stopping = "the nodes were stopping"

// mild checks that a library does not give up while the faults are few and brief.
type mild struct{ *context }

func newMild(c *context) any { return mild{c} }

func (c mild) observe(e Event) {
	if probe.Tracing() && c.Waived() != Stopping {
		c.reporter.Remark(e.Node, "%s: %v", e.Name, e.Err)
	}
	c.evidence.NoteMade(Mild, "")
	faults, isMild := c.Mildness()
	if !isMild || c.isWaived() {
		return
	}
	after := "without any fault"
	if faults == 1 {
		after = "after only one brief fault"
	} else if faults > 1 {
		after = fmt.Sprintf("after only %d brief faults", faults)
	}
	c.fail(Failure{Check: Mild, By: e.By}, "%s %s %s: %v", course.Name(e.Node), e.Name, after, e.Err)
}
