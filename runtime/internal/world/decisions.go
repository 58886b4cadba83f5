//go:build go1.26

package world

import (
	"slices"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/deep"
	"github.com/ijongo/ijongo/runtime/internal/narrate"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// A statement is the first value that a node has given a slot or a key.
type statement struct {
	node  int
	hash  uint64
	value any // not a copy, since only the text of a failure needs it
}

func (s statement) String() string {
	if deep.Hash(s.value) != s.hash { // the node has reused the memory
		return "another value"
	}
	return narrate.Describe(s.value)
}

type decision struct {
	statement
	slot    uint64
	knownBy step.Set // since their latest start
}

// A decisionLog has what the nodes have decided. An end is a slot plus one, so that 0 stands for no slot.
type decisionLog struct {
	decisions []decision
	bySlot    map[uint64]int // an index into decisions
	end       uint64

	// For the current process of each node:
	ends     [step.MaxNodes]uint64
	restored [step.MaxNodes]uint64        // the end of its snapshot
	grewAt   [step.MaxNodes]time.Duration // when its end has last grown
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
	for i := range l.decisions {
		l.decisions[i].knownBy &^= step.Only(node)
	}
}

func (l *decisionLog) reach(node int, slot uint64, now time.Duration) {
	if slot+1 > l.ends[node] {
		l.ends[node] = slot + 1
		l.grewAt[node] = now
	}
	l.end = max(l.end, slot+1)
}

// missing returns a decision that a node lacks among the first n, or nil.
func (l *decisionLog) missing(node, n int) *decision {
	for i := range n {
		if d := &l.decisions[i]; !d.knownBy.Has(node) && d.slot >= l.restored[node] {
			return d
		}
	}
	return nil
}

// Decide checks that no node has ever decided another value for the slot.
func (p *Process) Decide(slot uint64, value any) {
	if !p.acts() {
		return
	}
	w := p.machine.w
	own := statement{p.ID(), deep.Hash(value), value}
	if ijon.Tracing() {
		p.machine.tracef("decides slot %d: %v", slot, own)
	}
	i, known := w.log.bySlot[slot]
	if !known {
		i = len(w.log.decisions)
		w.log.bySlot[slot] = i
		w.log.decisions = append(w.log.decisions, decision{statement: own, slot: slot})
		w.Tally.Decisions++
		w.Tally.checked(checkAgreed, "")
	}
	first := &w.log.decisions[i]
	first.knownBy |= step.Only(own.node)
	w.log.reach(own.node, slot, w.network.clock)
	if first.hash != own.hash {
		w.fail(checkAgreed, "", "in slot %d, %s decides %v, but %s has decided %v", slot, step.Name(own.node), own, step.Name(first.node), first.statement)
	}
}

// Restored notes that the node has the effect of all decisions up to a slot.
func (p *Process) Restored(slot uint64) {
	if !p.acts() {
		return
	}
	if ijon.Tracing() {
		p.machine.tracef("restores the slots up to %d", slot)
	}
	l := &p.machine.w.log
	l.restored[p.ID()] = max(l.restored[p.ID()], slot+1)
	l.reach(p.ID(), slot, p.machine.w.network.clock)
}

type key struct {
	name string
	hash uint64
}

// Agree checks that no node has ever given the key another value.
func (p *Process) Agree(name string, of, value any) {
	if !p.acts() {
		return
	}
	w := p.machine.w
	k := key{name, deep.Hash(of)}
	own := statement{p.ID(), deep.Hash(value), value}
	first, known := w.keys[k]
	if known && first.hash == own.hash {
		return
	}
	if ijon.Tracing() {
		p.machine.tracef("says that %s %s is %v", name, narrate.Describe(of), own)
	}
	if known {
		w.fail(checkKey, name, "for %s %s, %s has %v, but %s had %v", name, narrate.Describe(of), step.Name(own.node), own, step.Name(first.node), first)
		return
	}
	w.keys[k] = own
	w.Tally.checked(checkKey, name)
	w.Tally.Decisions++
}
