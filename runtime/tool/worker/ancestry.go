//go:build go1.26

package worker

import (
	"bytes"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An ancestry knows of every input that was kept, in the corpus or the archive,
// for which annotations it was kept and from which other input it was made. So
// reports can say what an annotation has led to.
type ancestry struct {
	ancestors []ancestor // 0 is the parent of what random makes
	reasons   []ijon.ID
	open      bool // the last of the ancestors is being kept
	again     bool // it is not new, it was in the directory
	origin    origin
	causes    []ijon.ID // of the run in hand: the reasons of all its ancestors
}

// An ancestor is an input that was kept, and its reasons.
type ancestor struct {
	parent   int32
	from, to int32
	line     []ijon.ID // its reasons and those of all its ancestors, each once
}

// An origin is what the run in hand was made from: a kept input, for one
// of its reasons or, with anyReason, for all.
type origin struct {
	parent int32
	reason int32
}

const anyReason = -1

// A yield is what an annotation has brought.
type yield struct {
	wire.Yield // only its counts

	lastInput   int32  // input that it was a reason for last
	lastFailure uint64 // failure that it was credited with last
}

func (l *ancestry) init() { l.ancestors, l.origin = []ancestor{{}}, origin{reason: anyReason} }

// from sets what the run in hand is made from.
func (l *ancestry) from(parent int32, reason int32) {
	l.origin = origin{parent, reason}
	l.causes = l.causes[:0]
	if reason != anyReason {
		l.causes = append(l.causes, ijon.ID(reason))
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
func joined(line, more []ijon.ID) []ijon.ID {
	line = line[:len(line):len(line)]
	for _, id := range more {
		if !contains(line, id) {
			line = append(line, id)
		}
	}
	return line
}

func contains(line []ijon.ID, id ijon.ID) bool {
	for _, old := range line {
		if old == id {
			return true
		}
	}
	return false
}

// because notes a reason to keep the input in hand.
func (n *notes) because(id ijon.ID) {
	l := &n.ancestry
	s := n.source(id)
	if !l.open || s.mute || s.observe || s.yield.lastInput == l.current() {
		return
	}
	s.yield.lastInput = l.current()
	l.reasons = append(l.reasons, id)
	if l.again {
		s.yield.Known++
	} else {
		s.yield.Admitted++
	}
}

// reasonsOf are the annotations that an input was kept for.
func (l *ancestry) reasonsOf(number int32) []ijon.ID {
	b := l.ancestors[number]
	return l.reasons[b.from:b.to]
}

// fewReasons is how many reasons of a find are reported.
const fewReasons = 4

// reasons names what the input in hand is kept for.
func (n *notes) reasons() (names []string) {
	l := &n.ancestry
	for _, id := range l.reasons[l.ancestors[l.current()].from:] {
		if names = append(names, n.sources[id].String()); len(names) == fewReasons {
			break
		}
	}
	return names
}

// charge books a run on the annotations that its origin was kept for.
func (n *notes) charge(cost float64, found bool) {
	n.cost += cost
	if found {
		n.finds++
	}
	o := n.ancestry.origin
	if o.reason != anyReason {
		n.sources[o.reason].yield.charge(cost, found)
		return
	}
	for _, id := range n.ancestry.reasonsOf(o.parent) {
		n.sources[id].yield.charge(cost, found)
	}
}

// A run is charged when it is made and, if it is checked, a second time.
func (y *yield) charge(cost float64, found bool) {
	y.Cost += cost
	y.Runs++
	if found {
		y.Led++
	}
}

// creditFailure credits a failure to the reasons of all ancestors of its input.
func (n *notes) creditFailure() {
	n.failures++
	for _, id := range n.ancestry.causes {
		if y := &n.sources[id].yield; y.lastFailure != n.failures {
			y.lastFailure = n.failures
			y.Failures++
		}
	}
}

// sampleEvery is how many runs there are for one whose visits are counted.
const sampleEvery = 256

// see notes what run number n, from 1, has visited. The first few runs are sampled more
// often, for slow targets.
func (n *notes) see(f *feedback, run uint64) {
	n.reach(f)
	if run%sampleEvery == 0 || run&(run-1) == 0 {
		n.sample(f)
	}
}

// reach notes which annotations a run has visited.
func (n *notes) reach(f *feedback) {
	for _, m := range [...]ijon.Map{ijon.Values, ijon.Slots, ijon.Bins} {
		for i := range f.maps[m] {
			n.source(f.maps[m][i].ID).yield.Seen = true
		}
	}
}

// sample counts the visits of a run: of set and inc its hits, of an item those
// of its bins. How often a max was visited nobody has counted.
func (n *notes) sample(f *feedback) {
	n.sampled++
	if len(bytes.Trim(f.counters, "\x00")) > 0 {
		n.source(edgesID).yield.Seen = true
	}
	for _, m := range [...]ijon.Map{ijon.Values, ijon.Bins} {
		for _, t := range f.maps[m] {
			n.source(t.ID).yield.Visits += t.Value
		}
	}
}

// why is what everything that guides has brought.
func (n *notes) why() *wire.Why {
	w := &wire.Why{Cost: n.cost, Finds: n.finds, Sampled: n.sampled}
	for id := range n.sources {
		s := &n.sources[id]
		switch ijon.Verb(s.verb) {
		case "", ijon.VerbAction, ijon.VerbCtx, ijon.VerbXor:
			continue // they only change what others record
		}
		y := s.yield.Yield
		y.Verb, y.Name, y.Expr, y.Pos = s.verb, s.name, s.expr, s.pos
		y.Values, y.Muted, y.Observe = s.values, s.mute, s.observe || !n.guided(ijon.ID(id))
		w.Yields = append(w.Yields, y)
	}
	return w
}

// guided reports whether a channel in which the annotation is seen guides.
func (n *notes) guided(id ijon.ID) bool {
	switch g := &n.guides; {
	case id == edgesID:
		return g[channelEdges]
	case id > edgesID:
		return g[channelBins] || g[channelArchive]
	}
	switch ijon.Verb(n.sources[id].verb) {
	case ijon.VerbSet, ijon.VerbInc, ijon.VerbState:
		return n.guides[channelSet] || n.guides[channelArchive]
	}
	return n.guides[channelMax]
}
