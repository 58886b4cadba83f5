//go:build go1.27

package check

import "github.com/ijongo/ijongo/runtime/tool/wire"

// always evaluates the conditions of c.Always whenever the nodes are at rest.
type always struct{ *context }

func newAlways(c *context) any { return always{c} }

func (c always) observe(Event) {
	if c.IsOver() || !c.IsAtRest() {
		return
	}
	up := c.Honest()
	c.evidence.HasAlways = c.evidence.HasAlways || len(up) > 0
	for _, condition := range c.Always {
		c.evidence.look(condition.Name, wire.Ongoing)
		if err := condition.on(up); err != nil {
			c.fail(Failure{Check: condition.Name}, "%v", err)
		}
		if c.IsOver() {
			return
		}
	}
}
