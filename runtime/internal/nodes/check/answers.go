//go:build go1.27

package check

import (
	"cmp"
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// answers waits until every member has responded to a new request of each operation, and one response is an answer.
type answers struct{ *context }

func newAnswers(c *context) any { return answers{c} }

func (c answers) stall(p *Poll) *Stall {
	if c.isWaived() {
		return nil
	}
	for _, op := range p.Demands.Answered {
		answered, rejected := c.responses(op, p.OldRequests)
		asked := c.honest(cmp.Or(c.Ops[op].On, p.Members) & p.Present)
		silent := asked &^ (answered | rejected)
		if (silent != 0 || answered == 0) && !p.HasPassed(Answers, op) {
			return &Stall{Check: Answers, Index: op, NeedsAll: true, Why: func() string { return explainAnswers(&c.Ops[op], p.Members, silent) }}
		}
	}
	return nil
}

// responses returns the nodes whose requests for an operation were answered, and the nodes whose requests were
// rejected. It ignores the first skip requests of the run.
func (c answers) responses(op, skip int) (answered, rejected course.Set) {
	for _, r := range c.history.Requests[skip:] {
		switch {
		case r.Op != op:
		case r.Response == Answered:
			answered |= course.Only(r.Node)
		case r.Response == Rejected:
			rejected |= course.Only(r.Node)
		}
	}
	return answered, rejected
}

func explainAnswers(op *course.Op, members, silent course.Set) string {
	switch {
	case members == 0:
		return noMembers
	case silent != 0:
		return fmt.Sprintf("%s gets no response on %v", op.Name, silent)
	case op.On != 0:
		return op.Name + " is rejected on " + op.On.String()
	}
	return "all members reject " + op.Name
}
