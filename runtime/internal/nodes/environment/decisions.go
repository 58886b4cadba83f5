//go:build go1.27

package environment

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A statement says that a node has given a value to a slot of the replicated log, or to a key of [Process.Agree].
type statement struct {
	node   int
	hash   uint64
	value  any // not a copy, since only the text of a failure needs it
	record int // its ID in the timeline, or 0
}

func (p *Process) statementOf(value any) statement {
	return statement{node: p.ID(), hash: deep.TypedHash(value), value: value}
}

func (s statement) String() string {
	if deep.TypedHash(s.value) != s.hash { // the node has reused the memory
		return "another value"
	}
	return narrate.Describe(s.value)
}

// against returns a further line for the message of a disagreement, which names the first field that differs. It
// returns "" if the values have no parts, or if the node has reused the memory of the earlier one.
func (s statement) against(earlier statement) string {
	if deep.TypedHash(earlier.value) != earlier.hash {
		return ""
	}
	if own, other := reflect.TypeOf(s.value), reflect.TypeOf(earlier.value); own != other && s.String() == earlier.String() {
		return fmt.Sprintf("\nthey differ in their types: %v against %v", own, other)
	}
	path, own, other := deep.Difference(s.value, earlier.value)
	if path == "" {
		return ""
	}
	return fmt.Sprintf("\nthey differ in %s: %.80s against %.80s", path, inWords(own), inWords(other))
}

// inWords describes a part of a value. Text is quoted, because it may differ only in its spaces.
func inWords(part any) string {
	if text, isText := part.(string); isText {
		return strconv.Quote(text)
	}
	return narrate.Describe(part)
}

// A decision is the first statement about a slot. All later statements have to match it.
type decision struct {
	statement
	slot    uint64
	knownBy course.Set // the nodes that have decided the slot since their latest start
}

// A decisionLog has what the nodes have decided. As with a slice, the end of a log is its highest slot plus one, and 0
// if the log is empty.
type decisionLog struct {
	decisions []decision
	bySlot    map[uint64]int // an index into decisions
	end       uint64         // the highest end that any node has reached

	// For the current process of each node:
	ends     [course.MaxNodes]uint64        // the end of its log
	restored [course.MaxNodes]uint64        // the end of its snapshot
	grewAt   [course.MaxNodes]time.Duration // when its end has last grown
	spans    [course.MaxNodes]span          // see checkOrder
}

func (l *decisionLog) reset() {
	if l.bySlot == nil {
		l.bySlot = map[uint64]int{}
	}
	clear(l.bySlot)
	*l = decisionLog{decisions: slices.Delete(l.decisions, 0, len(l.decisions)), bySlot: l.bySlot}
}

// forget notes that a node has lost its memory.
func (l *decisionLog) forget(node int) {
	l.ends[node] = 0
	l.restored[node] = 0
	l.spans[node] = span{}
	for i := range l.decisions {
		l.decisions[i].knownBy &^= course.Only(node)
	}
}

// reach notes that the log of a node extends at least to a slot.
func (l *decisionLog) reach(node int, slot uint64, now time.Duration) {
	if slot+1 > l.ends[node] {
		l.ends[node] = slot + 1
		l.grewAt[node] = now
	}
	l.end = max(l.end, slot+1)
}

// missing returns one of the first n decisions that a node has neither decided nor restored, or nil. With onlyHeld it
// leaves out those that no other node has either.
func (l *decisionLog) missing(node, n int, onlyHeld bool) *decision {
	for i := range n {
		d := &l.decisions[i]
		if d.knownBy.Has(node) || d.slot < l.restored[node] {
			continue
		}
		if !onlyHeld || d.knownBy != 0 || d.slot < slices.Max(l.restored[:]) {
			return d
		}
	}
	return nil
}

// Decide checks that no node has ever decided another value for the slot.
func (p *Process) Decide(slot uint64, value any) {
	if !p.isJudged() {
		return
	}
	w := p.machine.w
	w.deeds++
	own := p.statementOf(value)
	if probe.Tracing() {
		own.record = p.machine.traceStatement("decides slot %d: %v", slot, own)
	}
	i, known := w.log.bySlot[slot]
	if w.spec.InOrder {
		w.checkOrder(own.node, slot, !known)
	}
	if w.spec.OnlyProposed && !known {
		w.checkProposed(own, slot)
	}
	if !known {
		i = len(w.log.decisions)
		w.log.bySlot[slot] = i
		w.log.decisions = append(w.log.decisions, decision{statement: own, slot: slot})
		w.Tally.Decisions++
		w.Tally.noteCheck(checkAgreed, "")
	}
	first := &w.log.decisions[i]
	first.knownBy |= course.Only(own.node)
	w.log.reach(own.node, slot, w.network.clock)
	if first.hash != own.hash {
		w.history.contrast(own, first.statement)
		w.fail(checkAgreed, "", "in slot %d, %s decides %v, but %s has decided %v%s", slot, course.Name(own.node), own, course.Name(first.node), first.statement, own.against(first.statement))
	}
}

// Restored notes that the node has the effect of all decisions up to a slot.
func (p *Process) Restored(slot uint64) {
	if !p.isJudged() {
		return
	}
	if probe.Tracing() {
		p.machine.tracef("restores the slots up to %d", slot)
	}
	l := &p.machine.w.log
	l.restored[p.ID()] = max(l.restored[p.ID()], slot+1)
	l.spans[p.ID()] = span{slot + 1, slot + 1}
	l.reach(p.ID(), slot, p.machine.w.network.clock)
}

// A key identifies something on which nodes have to agree, such as "the leader of term" 3.
type key struct {
	name string
	hash uint64
}

// Agree checks that no node has ever given the key another value.
func (p *Process) Agree(name string, subject, value any) {
	if !p.isJudged() {
		return
	}
	w := p.machine.w
	k := key{name, deep.TypedHash(subject)}
	own := p.statementOf(value)
	first, known := w.keys[k]
	if known && first.hash == own.hash {
		return
	}
	if probe.Tracing() {
		own.record = p.machine.traceStatement("says that %s %s is %v", name, narrate.Describe(subject), own)
	}
	if known {
		w.history.contrast(own, first)
		w.fail(checkKey, name, "for %s %s, %s has %v, but %s had %v%s", name, narrate.Describe(subject), course.Name(own.node), own, course.Name(first.node), first, own.against(first))
		return
	}
	w.keys[k] = own
	w.Tally.noteCheck(checkKey, name)
	w.Tally.Decisions++
}
