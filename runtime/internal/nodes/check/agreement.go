//go:build go1.27

package check

import (
	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// agreement checks that no two nodes ever give a key different values.
type agreement struct {
	*context
	first map[key]statement
}

// A key identifies something on which nodes have to agree, such as "the leader of term" 3.
type key struct {
	name string
	hash uint64
}

func newAgreement(c *context) any { return &agreement{context: c} }

func (c *agreement) observe(e Event) {
	k, own := key{e.Name, deep.TypedHash(e.Key)}, statementOf(&e)
	first, isKnown := c.first[k]
	if isKnown && first.hash == own.hash {
		return
	}
	if probe.Tracing() { // the timeline leaves out what nodes merely repeat
		own.record = c.reporter.Statement(e.Node, "says that %s %s is %v", e.Name, narrate.Describe(e.Key), own)
	}
	if isKnown {
		c.fail(Failure{Check: Agreement, State: e.Name, Own: own.record, Rival: first.record}, "for %s %s, %s has %v, but %s had %v%s",
			e.Name, narrate.Describe(e.Key), course.Name(own.node), own, course.Name(first.node), first, own.against(first))
		return
	}
	if c.first == nil {
		c.first = map[key]statement{}
	}
	c.first[k] = own
	c.evidence.NoteMade(Agreement, e.Name)
	c.evidence.Decisions++
}
