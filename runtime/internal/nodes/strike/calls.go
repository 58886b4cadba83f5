//go:build go1.27

package strike

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file learns where an operation is accepted. Only a leader may take a write, or only a node that knows one, but
// the search does not know what a leader is. So it counts the rejections for each sign that a node shows.

// A sign is something that can be seen of a node before it gets a call of an operation. The lasting states that it has
// visited last are signs too.
type sign struct {
	op       int
	lastKind string // of the node's latest message

	wasCalled   bool // the node has had a call of the operation in this run
	wasRejected bool // it has rejected the latest of those
}

type signStats struct{ calls, rejected float64 }

// A call is a request that a step of the current run has made.
type call struct {
	op, node int
	signs    int // the end of its signs in acceptance.seen
}

// An acceptance has what the search knows of rejections.
type acceptance struct {
	stats    map[sign]*signStats
	ofStates [course.MaxOps][]*signStats // indexed by State.Index; a map would take a tenth of the search's time
	rejected [course.MaxOps]bool         // some call of the operation was
	calls    []call                      // of the current run, by the number of the request
	seen     []*signStats
	buffer   []*signStats
	owed     []int // the operations of the calls that the current run has put off
	latest   [course.MaxOps][course.MaxNodes]latestSign
}

// A latestSign spares most searches in the calls and in the map, for one operation on one node.
type latestSign struct {
	call  int // the number of the latest call in the current run, from 1; or 0
	sign  sign
	stats *signStats // of that sign, or nil
}

// appendSigns appends the statistics of the signs that a node shows now.
func (s *Search) appendSigns(all []*signStats, op, node int) []*signStats {
	a := &s.acceptance
	latest := &a.latest[op][node]
	now := sign{op: op, lastKind: s.world.Processes.LastKind(node), wasCalled: latest.call > 0}
	now.wasRejected = now.wasCalled && s.world.WasRejected(latest.call-1)
	if latest.stats == nil || latest.sign != now {
		if a.stats[now] == nil {
			a.stats[now] = new(signStats)
		}
		latest.sign, latest.stats = now, a.stats[now]
	}
	all = append(all, latest.stats)
	for len(a.ofStates[op]) < len(s.table.States) {
		a.ofStates[op] = append(a.ofStates[op], new(signStats))
	}
	for state := range s.world.Triggers.LastingStates(node) {
		all = append(all, a.ofStates[op][state.Index])
	}
	return all
}

// Call notes the signs of a node that is about to get a request.
func (s *Search) Call(op, node int) {
	a := &s.acceptance
	if a.rejected[op] && s.uses.accepted {
		a.seen = s.appendSigns(a.seen, op, node)
	}
	a.calls = append(a.calls, call{op, node, len(a.seen)})
	a.latest[op][node].call = len(a.calls)
}

// learnRejections is called after a run, since a response may come at any time.
func (s *Search) learnRejections() {
	a := &s.acceptance
	begin := 0
	for i, c := range a.calls {
		wasRejected := s.world.WasRejected(i)
		a.rejected[c.op] = a.rejected[c.op] || wasRejected
		for _, stats := range a.seen[begin:c.signs] {
			stats.calls++
			if wasRejected {
				stats.rejected++
			}
		}
		begin = c.signs
		a.latest[c.op][c.node].call = 0
	}
	a.calls = a.calls[:0]
	a.seen = a.seen[:0]
	a.owed = a.owed[:0]
}

// acceptanceAt estimates the chance that a node accepts an operation now, by the worst of its signs. A sign that was
// seldom seen counts as a good one, so that the search tries it.
func (s *Search) acceptanceAt(op, node int) float64 {
	const benefitOfDoubt = 4 // calls
	a := &s.acceptance
	a.buffer = s.appendSigns(a.buffer[:0], op, node)
	chance := 1.0
	for _, stats := range a.buffer {
		chance = min(chance, 1-stats.rejected/(stats.calls+benefitOfDoubt))
	}
	return chance
}

// aim returns the node on which to call an operation that was drawn for a node, or no node if the call is put off.
func (s *Search) aim(op int, node course.Set) course.Set {
	if s.forbids(op) && s.model == nil {
		return 0
	}
	callees := s.world.Processes.Callees(op)
	if node&callees == 0 {
		node = s.oneNodeOf(callees)
	}
	if node == 0 || !s.acceptance.rejected[op] || !s.uses.accepted || s.chance(unaimedShare) {
		return node
	}
	// The drawn node comes first, because a strike may have chosen it.
	for callees != 0 {
		if s.chance(s.acceptanceAt(op, node.First())) {
			return node
		}
		callees &^= node
		node = s.oneNodeOf(callees)
	}
	if a := &s.acceptance; len(a.owed) < mostOwed {
		a.owed = append(a.owed, op)
	}
	return 0
}

// appendOwed appends a call that was put off, if a node is now likely to accept it.
func (s *Search) appendOwed(steps []course.Step) []course.Step {
	a := &s.acceptance
	if len(a.owed) == 0 || !s.chance(owedShare) {
		return steps
	}
	i := s.Intn(len(a.owed))
	op := a.owed[i]
	node := s.oneNodeOf(s.world.Processes.Callees(op))
	if node == 0 || s.acceptanceAt(op, node.First()) < likelyAccepted {
		return steps
	}
	a.owed = slices.Delete(a.owed, i, i+1)
	return append(steps, course.Step{Verb: nemesis.Do, Nodes: node, Op: op, Args: s.drawArgs(op)})
}
