//go:build go1.26

package ijon

import (
	"reflect"
	"strings"
	"sync/atomic"
)

// listener hears of each visit by its numbers. An [Observer] gets texts, which cost more than an event of a library.
var listener func(id ID, value uint64)

// listenedBins is memory for the bins of one sample.
var listenedBins []uint32

// Listen makes each visit call f, until it is called with nil. It is for package nodes, which runs one goroutine at a
// time. The value is 0 for a property, the hash of a set, inc or state, or the record of a max and its like. For a bin
// of a group, id is [FirstItem] plus the index of its item, and the value is the number of the bin in the program.
func (Run) Listen(f func(id ID, value uint64)) {
	listener = f
	trail.on = trail.on || f != nil
}

// isRepeat is what [Run.SkipSamples] has set.
var isRepeat func(group int, sample uint64) bool

// SkipSamples lets f keep a sample from the listener, until it is called with nil. The arguments are the number of the
// group, and a number that is equal for equal bins of its points, and never 0. If f reports true, the listener hears of
// none of the points and their crosses. It still hears of what depends on other samples, such as a transition.
func (Run) SkipSamples(f func(group int, sample uint64) bool) { isRepeat = f }

func isListening() bool { return listener != nil && atomic.LoadUint32(&naming) == 0 }

func tell(id ID, value uint64) {
	if isListening() {
		listener(id, value)
	}
}

// ValueNames returns the tuple that has just been hashed, as a scenario writes it: with the numbers of its
// enumerations, and with their names. It leaves no trace in the run.
func (Run) ValueNames(hash uint64) (plain, named string) {
	tuple := operandsOf(hash)
	if len(tuple) == 0 {
		text := tupleText(hash, nil)
		return text, text
	}
	before := append([]byte(nil), Counters()...)
	defer copy(Counters(), before)
	var numbers, names []string
	for i := range tuple {
		o := &tuple[i]
		number := o.word()
		name := ""
		if o.enum {
			aside(func() { name = nameOf(o.typ, o.bits) })
		}
		if name == "" {
			name = number
		}
		numbers = append(numbers, number)
		names = append(names, name)
	}
	return strings.Join(numbers, ", "), strings.Join(names, ", ")
}

// word returns the operand without the name of an enumeration, and a short string without quotes.
func (o *operand) word() string {
	switch {
	case o.boxed:
		return o.String()
	case o.kind == reflect.String && o.bits > 0 && !o.truncated():
		return string(o.text[:o.bits])
	}
	return o.plain()
}

// sampleListened is sample for a program that has a listener. It returns the first Never bin.
func (g *Group) sampleListened(key, by uint64, object interface{}, events uint64, bins []int) binRef {
	g.mu.Lock()
	bad := g.count(key, bins)
	listenedBins = listenedBins[:0]
	if g.live.words > 0 {
		collected = &listenedBins
		bad = g.sampleInstance(by, object, events, bins, bad)
		collected = nil
	}
	g.mu.Unlock()
	keyIsUnique := g.tally.tuples != nil
	isSkipped := keyIsUnique && isRepeat != nil && isListening() && isRepeat(g.number, key+1)
	if !isSkipped {
		g.tellPoints(bins)
	}
	for _, bin := range listenedBins {
		tellBin(binRef(bin))
	}
	return bad
}

// tellPoints tells the listener of the points of a sample, and of their crosses.
func (g *Group) tellPoints(bins []int) {
	for i, p := range g.points {
		tellBin(p[bins[i]+beforeBins])
	}
	for i := range g.crosses {
		if at := place(g.crosses[i].axes, bins); at != absent {
			tellBin(g.crosses[i].bins[at])
		}
	}
}

func tellBin(c binRef) {
	if c < neverBin {
		tell(FirstItem+ID(program.owner[c]), uint64(c))
	}
}
