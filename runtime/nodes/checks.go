//go:build go1.27

package nodes

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Progress checks that every member decides new slots once the faults have ended; see [Env.Decide]. Meanwhile the
// given operations are called on one member after the other. A protocol that decides by itself needs none. The other
// checks have to hold without these calls too.
func (c *Cluster[N, M]) Progress(ops ...string) {
	if !c.mayDeclare("Progress") {
		return
	}
	c.spec.Checks.Progress = true
	for _, name := range ops {
		c.progressOps = append(c.progressOps, c.repeat(name))
	}
}

// Answers checks that the operations work once the faults have ended, for clients that keep trying. Some member has
// to answer a request of each, and every member has to answer or reject one; see [Env.Answer]. The operations
// of one call have to work without any others.
func (c *Cluster[N, M]) Answers(ops ...string) {
	if !c.mayDeclare("Answers") {
		return
	}
	if len(ops) == 0 {
		c.refuse("c.Answers has no operation (name those that call env.Answer)")
	}
	together := ordered.Map(ops, c.repeat)
	c.spec.Checks.Answered = append(c.spec.Checks.Answered, together...)
	c.answerOps = append(c.answerOps, together)
}

// repeat lets the recovery call an operation, and returns its index.
func (c *Cluster[N, M]) repeat(name string) int {
	op := c.opNamed(name)
	c.spec.Checks.Repeated = ordered.Add(c.spec.Checks.Repeated, op)
	return op
}

// chooseFirstChecks adds the setting by which some runs begin their recovery with fewer requests. The requests of one
// check could otherwise repair what another check is there to find.
func (c *Cluster[N, M]) chooseFirstChecks() {
	s := &c.spec
	if len(s.Checks.Repeated) == 0 || c.mistake != nil {
		return
	}
	values := []string{"all"}
	firsts := []*check.Demands{nil}
	add := func(value string, first check.Demands) {
		if slices.ContainsFunc(s.Checks.Repeated, func(op int) bool { return !slices.Contains(first.Repeated, op) }) {
			values = append(values, value)
			firsts = append(firsts, &first)
		}
	}
	// Streams, calls and deadlocks need goroutines.
	if s.Checks.Durable || s.Checks.State != nil || len(s.Checks.Finally) > 0 || s.Checks.Quiet.Period > 0 || s.Goroutines {
		add("idle", check.Demands{})
	}
	if s.Checks.Progress {
		add("progress", check.Demands{Progress: true, Repeated: c.progressOps})
	}
	for _, ops := range c.answerOps {
		add("answers-"+s.Ops[ops[0]].Name, check.Demands{Answered: ops, Repeated: ops})
	}
	if len(values) > 1 {
		chosen := c.Choose(course.FirstPhaseSetting, values...)
		s.Checks.First = firsts[max(slices.Index(values, chosen), 0)] // a setting of the user's with that name is refused
	}
}

func (c *Cluster[N, M]) opNamed(name string) int {
	op := c.spec.OpNamed(name)
	if op < 0 {
		c.refuse("unknown operation %q (declare it with c.Op, above this line)", name)
	}
	return op
}

// Returns checks that Start and each call of the operations return once the faults have ended, unless their node
// crashes. Without names it applies to all operations. It needs Goroutines.
func (c *Cluster[N, M]) Returns(ops ...string) {
	if !c.mayDeclare("Returns") {
		return
	}
	c.spec.Checks.Returns = true
	c.allReturn = c.allReturn || len(ops) == 0
	for _, name := range ops {
		c.spec.Checks.Returning = append(c.spec.Checks.Returning, c.opNamed(name))
	}
}

// InOrder checks that each node decides its slots in ascending order and once, and skips none that another node
// decides. After a crash it may begin at any slot, and after [Env.Restored] it goes on from there.
func (c *Cluster[N, M]) InOrder() {
	if c.mayDeclare("InOrder") {
		c.spec.Checks.InOrder = true
	}
}

// OnlyProposed checks that each decided value is the ID of a request, or was passed to [Env.Proposed], or is one of the
// arguments, such as the empty entry of a new leader.
func (c *Cluster[N, M]) OnlyProposed(except ...any) {
	if c.mayDeclare("OnlyProposed") {
		c.spec.Checks.OnlyProposed = true
		c.spec.Checks.Unproposed = append(c.spec.Checks.Unproposed, except...)
	}
}

// Quiet checks that once the faults and the requests have ended, there comes a period in which no node sends more than
// so many messages, such as its heartbeats. A write to a connection counts as a message.
func (c *Cluster[N, M]) Quiet(most int, period time.Duration) {
	if !c.mayDeclare("Quiet") {
		return
	}
	if most < 0 || period < time.Millisecond || period > scenario.MaxDuration {
		c.refuse("c.Quiet(%d, %v) (write a number from 0 on, and a period from 1ms to %v)", most, period, scenario.MaxDuration)
	}
	c.spec.Checks.Quiet = check.Quiet{Most: most, Period: period}
}

// Stops checks that a node leaves no goroutine. At the end of each run it calls stop for one node after the other, which
// has to shut down the library, and end the goroutines that the harness has started. It needs Goroutines.
func (c *Cluster[N, M]) Stops(stop func(N)) {
	if !c.mayDeclare("Stops") {
		return
	}
	if c.spec.Checks.Stop != nil || stop == nil {
		c.refuse("c.Stops needs one function (call it once, with a function that shuts down a node)")
	}
	c.spec.Checks.Stop = func(n any) { stop(n.(N)) }
}

// Durable checks that no decision is lost: once the faults have ended, every member gets each slot that any node
// has decided. After a crash a node has to report its slots again, with [Env.Decide] or [Env.Restored].
func (c *Cluster[N, M]) Durable() {
	if c.mayDeclare("Durable") {
		c.spec.Checks.Durable = true
	}
}

// Converge checks that all members come to the same state once the faults and the requests have ended. Equal states
// must give equal text, so sort anything unordered. An empty state should give "", which counts as nothing checked.
func (c *Cluster[N, M]) Converge(state func(N) string) {
	if !c.mayDeclare("Converge") {
		return
	}
	if c.spec.Checks.State != nil || state == nil {
		c.refuse("c.Converge needs one function (call it once, with a function that returns the whole state)")
	}
	c.spec.Checks.State = func(n any) string { return state(n.(N)) }
}

// Always checks a condition each time that a node has acted. The function gets only the nodes that are up, so a node's
// index may differ from its ID. Like the function of any check, it must not wait for a lock that a blocked goroutine
// holds.
func (c *Cluster[N, M]) Always(name string, holds func(up []N) error) {
	if c.mayDeclare("Always") {
		c.spec.Checks.Always = append(c.spec.Checks.Always, c.check(name, holds))
	}
}

// Finally checks that a condition comes true once the faults and the requests have ended, and all nodes are back.
func (c *Cluster[N, M]) Finally(name string, holds func(up []N) error) {
	if c.mayDeclare("Finally") {
		c.spec.Checks.Finally = append(c.spec.Checks.Finally, c.check(name, holds))
	}
}

// WhileIsolated checks that a condition comes true in time on a node that hears from no other node:
//
//	c.WhileIsolated("a leader steps down", 3*time.Second, (*node).isFollower)
//
// The run fails if the condition stays false for longer than within and one Latency, while nothing arrives or is read
// from a TCP connection. The time begins again when the node itself has a fault: it is down, paused or delayed, a callback
// or its disk fails or is slow, or its clock drifts.
func (c *Cluster[N, M]) WhileIsolated(name string, within time.Duration, holds func(n N) bool) {
	c.addSilence("WhileIsolated", holds != nil, check.Silence{
		Name: name, Within: within, Holds: func(n any, _ int) bool { return holds(n.(N)) },
	})
}

// WhileSilent is like [Cluster.WhileIsolated] for each single peer from which a node hears nothing, as for a failure
// detector. A peer is also silent if it has nothing to send, or if only other nodes hear from it.
func (c *Cluster[N, M]) WhileSilent(name string, within time.Duration, holds func(n N, peer int) bool) {
	c.addSilence("WhileSilent", holds != nil, check.Silence{
		Name: name, Within: within, EachPeer: true, Holds: func(n any, peer int) bool { return holds(n.(N), peer) },
	})
}

func (c *Cluster[N, M]) addSilence(method string, hasFunction bool, added check.Silence) {
	if !c.mayDeclare(method) {
		return
	}
	if added.Name == "" || !hasFunction || added.Within < time.Millisecond {
		c.refuse("c.%s(%q, %v, ...) (give the check a name, a time from 1ms on, and a function)", method, added.Name, added.Within)
	}
	c.spec.Checks.Silences = append(c.spec.Checks.Silences, added)
}

// Accepts checks that a healthy node does not call [Env.Reject] for an operation, even if a retry would succeed:
//
//	c.Accepts("write", 5*time.Second, (*node).isLeader)
//
// The nodes are healthy if they have run without any fault for the given time before the request, and until its
// rejection. They never are with liars, or after [Drift], [Env.GaveUp] or [Env.Excuse]. Should is asked when the request
// comes, and may be nil if every node has to accept it. Let it return false while another operation justifies a rejection.
func (c *Cluster[N, M]) Accepts(op string, after time.Duration, should func(n N) bool) {
	if !c.mayDeclare("Accepts") {
		return
	}
	added := check.Acceptance{Op: c.opNamed(op), After: after}
	isRepeated := slices.ContainsFunc(c.spec.Checks.Accepts, func(other check.Acceptance) bool { return other.Op == added.Op })
	if isRepeated || after < time.Millisecond || after > maxTimeout {
		c.refuse("c.Accepts(%q, %v, ...) (call it once for an operation, with a time from 1ms to %v)", op, after, maxTimeout)
	}
	if should != nil {
		added.Should = func(n any) bool { return should(n.(N)) }
	}
	c.spec.Checks.Accepts = append(c.spec.Checks.Accepts, added)
}

func (c *Cluster[N, M]) check(name string, holds func([]N) error) check.Condition {
	if name == "" || holds == nil {
		c.refuse("check %q (give each check a name and a function)", name)
	}
	var typed []N
	return check.Condition{Name: name, Holds: func(up []any) error {
		typed = typed[:0]
		for _, n := range up {
			typed = append(typed, n.(N))
		}
		return holds(typed)
	}}
}
