//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file says which nodes the recovery can expect something of.

// hasQuorum reports whether the present nodes are enough, in the view of each of them.
func (r *recovery) hasQuorum() bool {
	if r.current.spec.Quorum == nil {
		return true
	}
	for _, id := range r.ids {
		m := &r.processes.machines[id]
		m.inspect()
		if m.node != nil && !r.current.spec.Quorum(m.node, r.ids) {
			return false
		}
	}
	return true
}

const noQuorum = "c.Quorum was false with all nodes present"

// noteQuorum takes the verdict from a run of a search whose checks have been true, but could not have failed. If only the
// stalls had none, a c.Quorum that is always false would let a search pass whose other runs happen to recover.
func (r *recovery) noteQuorum() {
	if r.options.Searching && !r.verdict.over && !r.hasQuorum() {
		r.tally.NoVerdict = noQuorum
	}
}

// members returns the present, honest nodes that belong to the cluster, in the view of the node with the longest log.
func (r *recovery) members() course.Set {
	members := r.current.honest(r.present)
	if r.current.spec.Member == nil {
		return members
	}
	bestInformed := r.nodeWithLongestLog(members)
	if bestInformed == nil {
		return members
	}
	bestInformed.inspect()
	for id := range members.Each {
		if !r.current.spec.Member(bestInformed.node, id) {
			members &^= course.Only(id)
		}
	}
	return members
}

// nodeWithLongestLog returns the machine of the node that has reached the highest slot, or nil if no node is up.
func (r *recovery) nodeWithLongestLog(nodes course.Set) (longest *machine) {
	for id := range nodes.Each {
		m := &r.processes.machines[id]
		if m.node == nil {
			continue
		}
		if longest == nil || r.checks.History.Log.Ends[id] > r.checks.History.Log.Ends[longest.id] {
			longest = m
		}
	}
	return longest
}

// lacksCallees reports whether an operation that the recovery calls is limited to nodes that are away or faulty.
func (r *recovery) lacksCallees() bool {
	return slices.ContainsFunc(r.demands.Repeated, func(op int) bool { return r.current.honest(r.processes.Callees(op)&r.present) == 0 })
}

func (r *recovery) someAway() bool { return r.present != r.current.all() }
