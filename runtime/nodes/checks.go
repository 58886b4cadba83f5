//go:build go1.26

package nodes

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// Progress checks that every member decides new slots once the faults have ended; see [Env.Decide]. Meanwhile the
// given operations are called on one member after the other. A protocol that decides by itself needs none.
func (c *Cluster[N, M]) Progress(ops ...string) {
	if !c.mayDeclare("Progress") {
		return
	}
	c.spec.Progress = true
	for _, name := range ops {
		c.repeat(name)
	}
}

// Answers checks that the operations work once the faults have ended, for clients that keep trying. Some member has
// to answer a request of each, and every member has to answer or reject one; see [Env.Answer].
func (c *Cluster[N, M]) Answers(ops ...string) {
	if !c.mayDeclare("Answers") {
		return
	}
	if len(ops) == 0 {
		c.refuse("c.Answers has no operation (name those that call env.Answer)")
	}
	for _, name := range ops {
		c.spec.Answered = append(c.spec.Answered, c.repeat(name))
	}
}

// repeat lets the recovery call an operation, and returns its index.
func (c *Cluster[N, M]) repeat(name string) int {
	op := c.spec.OpNamed(name)
	if op < 0 {
		c.refuse("unknown operation %q (declare it with c.Op, above this line)", name)
	}
	if !slices.Contains(c.spec.Repeated, op) {
		c.spec.Repeated = append(c.spec.Repeated, op)
	}
	return op
}

// Durable checks that no decision is lost: once the faults have ended, every member gets each slot that any node
// has decided. After a crash a node has to report its slots again, with [Env.Decide] or [Env.Restored].
func (c *Cluster[N, M]) Durable() {
	if c.mayDeclare("Durable") {
		c.spec.Durable = true
	}
}

// Converge checks that all members come to the same state once the faults and the requests have ended. Equal states
// must give equal text, so sort anything unordered. An empty state should give "", which counts as nothing checked.
func (c *Cluster[N, M]) Converge(state func(N) string) {
	if !c.mayDeclare("Converge") {
		return
	}
	if c.spec.State != nil || state == nil {
		c.refuse("c.Converge needs one function (call it once, with a function that returns the whole state)")
	}
	c.spec.State = func(n any) string { return state(n.(N)) }
}

// Always checks a condition each time that a node has acted. The function gets only the nodes that are up, so a node's
// index may differ from its ID. Like the function of any check, it must not wait for a lock that a blocked goroutine
// holds.
func (c *Cluster[N, M]) Always(name string, holds func(up []N) error) {
	if c.mayDeclare("Always") {
		c.spec.Always = append(c.spec.Always, c.check(name, holds))
	}
}

// Finally checks that a condition comes true once the faults and the requests have ended, and all nodes are back.
func (c *Cluster[N, M]) Finally(name string, holds func(up []N) error) {
	if c.mayDeclare("Finally") {
		c.spec.Finally = append(c.spec.Finally, c.check(name, holds))
	}
}

func (c *Cluster[N, M]) check(name string, holds func([]N) error) environment.Check {
	if name == "" || holds == nil {
		c.refuse("check %q (give each check a name and a function)", name)
	}
	var typed []N
	return environment.Check{Name: name, Holds: func(up []any) error {
		typed = typed[:0]
		for _, n := range up {
			typed = append(typed, n.(N))
		}
		return holds(typed)
	}}
}
