//go:build go1.27

package check

// finally waits until the conditions of c.Finally are true. They apply only when all nodes are back.
type finally struct{ *context }

func newFinally(c *context) any { return finally{c} }

func (c finally) stall(p *Poll) *Stall {
	if c.isWaived() || p.SomeAway {
		return nil
	}
	p.HadSubject = true
	up := c.HonestAtEnd()
	for i, condition := range c.Finally {
		if p.HasPassed(condition.Name, i) {
			continue
		}
		if err := condition.on(up); err != nil {
			return &Stall{Check: condition.Name, Index: i, NeedsAll: true, Why: err.Error}
		}
	}
	return nil
}
