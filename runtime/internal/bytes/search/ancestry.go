//go:build go1.27

package search

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// An ancestry knows of every input that was kept, in the corpus or the archive,
// for which annotations it was kept and from which other input it was made. So
// reports can say what an annotation has led to.
type ancestry struct {
	ancestors []ancestor // 0 is the parent of what random makes
	reasons   []probe.ID
	open      bool // the last of the ancestors is being kept
	again     bool // it is not new, it was in the directory
	origin    origin
	causes    []probe.ID // of the run in hand: the reasons of all its ancestors
}

// An ancestor is an input that was kept, and its reasons.
type ancestor struct {
	parent   int32
	from, to int32
	line     []probe.ID // its reasons and those of all its ancestors, each once
}

// An origin is what the run in hand was made from: a kept input, for one
// of its reasons or, with anyReason, for all.
type origin struct {
	parent int32
	reason int32
}

const anyReason = -1

func (l *ancestry) init() { l.ancestors, l.origin = []ancestor{{}}, origin{reason: anyReason} }

// from sets what the run in hand is made from.
func (l *ancestry) from(parent int32, reason int32) {
	l.origin = origin{parent, reason}
	l.causes = l.causes[:0]
	if reason != anyReason {
		l.causes = append(l.causes, probe.ID(reason))
		parent = l.ancestors[parent].parent
	}
	l.causes = append(l.causes, l.ancestors[parent].line...)
}

// current is the number of the input that is being kept.
func (l *ancestry) current() int32 { return int32(len(l.ancestors) - 1) }

// keep begins to keep an input, which is made from the origin unless it comes
// from the directory. Its reasons are what admit gets until kept is called.
func (n *notes) keep(again bool) {
	l := &n.ancestry
	b := ancestor{parent: l.origin.parent, from: int32(len(l.reasons))}
	if again {
		b.parent = 0
	}
	l.ancestors = append(l.ancestors, b)
	l.open, l.again = true, again
}

func (n *notes) kept() {
	l := &n.ancestry
	b := &l.ancestors[l.current()]
	b.to = int32(len(l.reasons))
	b.line = joined(l.ancestors[b.parent].line, l.reasons[b.from:b.to])
	l.open = false
}

// joined is line and what more adds to it; line itself if that is nothing.
func joined(line, more []probe.ID) []probe.ID {
	line = slices.Clip(line)
	for _, id := range more {
		line = ordered.Add(line, id)
	}
	return line
}

// because notes a reason to keep the input in hand.
func (n *notes) because(id probe.ID) {
	l := &n.ancestry
	if !l.open || n.Muted(id) || slices.Contains(l.reasons[l.ancestors[l.current()].from:], id) {
		return
	}
	l.reasons = append(l.reasons, id)
	if l.again {
		n.Source(id).Known++
	} else {
		n.Source(id).Admitted++
	}
}

// reasonsOf are the annotations that an input was kept for.
func (l *ancestry) reasonsOf(number int32) []probe.ID {
	b := l.ancestors[number]
	return l.reasons[b.from:b.to]
}

// fewReasons is how many reasons of a find are reported.
const fewReasons = 4

// reasons names what the input in hand is kept for.
func (n *notes) reasons() (names []string) {
	l := &n.ancestry
	for _, id := range l.reasons[l.ancestors[l.current()].from:] {
		if names = append(names, n.Source(id).String()); len(names) == fewReasons {
			break
		}
	}
	return names
}

// charge books a run, also on the annotations that its origin was kept for. A run is charged when it is made and,
// if it is checked, a second time.
func (n *notes) charge(cost float64, found bool) {
	o := n.ancestry.origin
	if o.reason == anyReason {
		n.Notes.Charge(cost, found, n.ancestry.reasonsOf(o.parent)...)
	} else {
		n.Notes.Charge(cost, found, probe.ID(o.reason))
	}
}
