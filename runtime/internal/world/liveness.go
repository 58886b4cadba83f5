//go:build go1.26

package world

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/consistency"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// A stall is a check of liveness that does not hold yet. Most stalls end, so only explain puts one into words.
type stall struct {
	check string   // "" if all checks hold
	nodes step.Set // for which it does not hold

	decision *decision // of checkDurable
	op       int       // of checkAnswered
	err      error     // of the user's check
}

func (s stall) needsDecision() bool { return s.check == checkProgress || s.check == checkAnswered }

// NeverBegan reports whether a check has failed in the latest run because nothing at all was decided or answered.
func (w *World) NeverBegan(check string) bool {
	return stall{check: check}.needsDecision() && !w.Tally.Conclusive()
}

// unfinished returns the first check that waits for more requests.
func (w *World) unfinished(members step.Set) stall {
	r := &w.recovery
	if w.spec.Progress {
		var behind step.Set
		for id := range members.Each {
			if w.log.ends[id] <= r.end {
				behind |= step.Only(id)
			}
		}
		if behind != 0 || members == 0 {
			return stall{check: checkProgress, nodes: behind}
		}
	}
	for _, op := range w.spec.Answered {
		answeredAt, rejectedAt := w.clients.responses(op, r.requests)
		if silent := members &^ answeredAt &^ rejectedAt; silent != 0 || answeredAt == 0 {
			return stall{check: checkAnswered, nodes: silent, op: op}
		}
	}
	if w.spec.Durable && !w.someAway() {
		for id := range members.Each {
			if d := w.log.missing(id, r.decisions); d != nil {
				return stall{check: checkDurable, nodes: step.Only(id), decision: d}
			}
		}
	}
	return stall{}
}

// unsettled returns the first final check that does not hold. It reports whether the checks had anything to judge.
func (w *World) unsettled(members step.Set) (s stall, compared bool) {
	if w.spec.State != nil && members.Len() > 1 {
		first := step.Only(members.First())
		state := w.stateOf(first.First())
		for id := range (members &^ first).Each {
			if w.stateOf(id) != state {
				return stall{check: checkConverged, nodes: first | step.Only(id)}, true
			}
		}
		compared = state != ""
	}
	if w.someAway() {
		return stall{}, compared
	}
	name, err := w.firstFailing(w.spec.Finally)
	return stall{check: name, err: err}, compared || len(w.spec.Finally) > 0
}

func (w *World) stateOf(id int) string {
	node := w.machines[id].node
	if node == nil {
		return "Start has not returned on " + step.Name(id)
	}
	return w.spec.State(node)
}

// explain says what is missing.
func (w *World) explain(s stall) string {
	for id := range w.recovery.present.Each {
		if w.machines[id].node == nil {
			return "c.Start has not returned on " + step.Name(id)
		}
	}
	switch {
	case s.err != nil:
		return s.err.Error()
	case w.members() == 0:
		return "no node is a member"
	case s.check == checkProgress:
		return w.explainProgress(s.nodes.First())
	case s.check == checkAnswered && s.nodes == 0:
		return "all members reject " + w.spec.Ops[s.op].Name
	case s.check == checkAnswered:
		return fmt.Sprintf("%s gets no response on %v", w.spec.Ops[s.op].Name, s.nodes)
	case s.check == checkDurable:
		d := s.decision
		return fmt.Sprintf("%s has decided %v in slot %d, but %v has neither decided nor restored that slot since its start",
			step.Name(d.node), d.statement, d.slot, s.nodes)
	}
	one := s.nodes.First()
	other := (s.nodes &^ step.Only(one)).First()
	a, b := consistency.FirstDifference(w.stateOf(one), w.stateOf(other))
	return fmt.Sprintf("%s has %q where %s has %q", step.Name(one), a, step.Name(other), b)
}

// advice returns what may end a stall of a correct protocol, or "".
func (w *World) advice(s stall) string {
	if s.check == checkProgress && s.nodes != 0 && w.catchesUp(s.nodes.First()) {
		return " (if the protocol may be that slow, raise c.Recovery)"
	}
	return ""
}

// catchesUp reports whether a node is behind, but has reached a new slot in the last quarter of the time to recover.
func (w *World) catchesUp(id int) bool {
	own := w.log.ends[id]
	return 0 < own && own < w.log.end && w.network.clock-w.log.grewAt[id] < w.spec.Recovery/4
}

func (w *World) explainProgress(behind int) string {
	end := w.log.end
	switch own := w.log.ends[behind]; {
	case end == 0:
		return "no node has decided anything"
	case w.catchesUp(behind):
		return fmt.Sprintf("%s is still catching up at slot %d, while others are at slot %d", step.Name(behind), own-1, end-1)
	case end == w.recovery.end:
		return fmt.Sprintf("no node gets beyond slot %d", end-1)
	case own == 0:
		return fmt.Sprintf("%s has decided nothing, while others are at slot %d", step.Name(behind), end-1)
	default:
		return fmt.Sprintf("%s stays at slot %d, while others are at slot %d", step.Name(behind), own-1, end-1)
	}
}
