//go:build go1.26

package worker

import (
	"encoding/binary"
	"sort"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// feedback is what a run touched.
type feedback struct {
	counters []byte // of the edges
	maps     [ijon.NumMaps][]ijon.Touch
	units    int // played; what was touched later was touched while the system came to rest

	// known is how many of them an aimed search has taken from an earlier run. They are no
	// visits, or a burst would make each rare cell on its way seem common.
	known int
}

// read fetches the feedback of the run that ended last.
func (f *feedback) read(counters []byte) {
	f.counters, f.units = counters, int(ijon.Event())
	for m := range f.maps {
		f.maps[m] = ijon.Run{}.Touched(ijon.Map(m), f.maps[m][:0])
	}
}

func (f *feedback) copy(from *feedback) {
	f.counters, f.units = append(f.counters[:0], from.counters...), from.units
	for m := range f.maps {
		f.maps[m] = append(f.maps[m][:0], from.maps[m]...)
	}
}

// at sets the event of everything touched to the last of n, for a harness
// that never calls Step.
func (f *feedback) at(n int) {
	if f.units = n; n == 0 {
		return
	}
	for _, touches := range f.maps {
		for i := range touches {
			touches[i].Event = uint32(n - 1)
		}
	}
}

// during reports whether something was touched while the input was played. No
// input that goes on from there leads to what comes later.
func (f *feedback) during(t *ijon.Touch) bool { return int(t.Event) < f.units }

// cut leaves what was touched in the first n units, and of how often that was,
// that it was. What slots had then is not known.
func (f *feedback) cut(n int) {
	for m, touches := range f.maps {
		kept := touches[:0]
		for _, t := range touches {
			if int(t.Event) < n && ijon.Map(m) != ijon.Slots {
				t.Value = 1
				kept = append(kept, t)
			}
		}
		f.maps[m] = kept
	}
}

// Salts keep an edge from cancelling a value of the same number. Those of the
// maps follow saltEdge.
const (
	saltEdge    = 1
	saltMaps    = saltEdge + 1
	saltRetired = saltMaps + uint64(ijon.NumMaps)
)

// feature is the hash of one element of the feedback: what it is, and how it was.
func feature(salt, element, value uint64) uint64 {
	return ijon.HashUint(ijon.HashUint(salt<<56, element), value)
}

// hash is a hash of the whole feedback, whatever the order in which it was
// touched.
func (f *feedback) hash() (sum uint64) {
	for i := 0; i < len(f.counters); i += 8 {
		word := counterWord(f.counters, i)
		for at := uint64(i); word != 0; at, word = at+1, word>>8 {
			if n := byte(word); n != 0 {
				sum += feature(saltEdge, at, uint64(classes[n]))
			}
		}
	}
	for m, touches := range f.maps {
		for _, t := range touches {
			element := t.Element
			if ijon.Map(m) == ijon.Slots {
				element = slotKey(t)
			}
			sum += feature(saltMaps+uint64(m), element, t.Value)
			if t.Retired {
				sum += feature(saltRetired, element, 0)
			}
		}
	}
	return sum
}

// events is a hash of what was touched and of the events in which it was.
func (f *feedback) events() (sum uint64) {
	for m, touches := range f.maps {
		for _, t := range touches {
			sum += feature(saltMaps+uint64(m), t.Element, uint64(t.Event))
		}
	}
	return sum
}

// touched is what the run brings, for commands that look for few inputs that
// together bring everything.
func (f *feedback) touched() *wire.Touched {
	w := new(wire.Touched)
	add := func(salt, element, value uint64) { w.Features = append(w.Features, feature(salt, element, value)) }
	for at, n := range f.counters {
		if n != 0 {
			add(saltEdge, uint64(at), uint64(classes[n]))
			w.Edges = append(w.Edges, uint32(at))
		}
	}
	for m, touches := range f.maps {
		for _, t := range touches {
			switch salt := saltMaps + uint64(m); ijon.Map(m) {
			case ijon.Values:
				add(salt, t.Element, uint64(countClass(t.Value)))
			case ijon.Slots:
				w.Slots = append(w.Slots, wire.Reach{Slot: slotKey(t), Value: t.Value})
				if t.Retired {
					add(saltRetired, slotKey(t), 0)
				}
			default:
				add(salt, t.Element, 0)
			}
		}
	}
	for _, t := range f.maps[ijon.Bins] {
		w.Bins = append(w.Bins, uint32(t.Element))
	}
	return w
}

// A difference is something that only one of two runs of an input has touched,
// or touched in that way.
type difference struct {
	of ijon.Map
	ijon.Touch
}

// differing lists the differences of two runs in a fixed order.
func differing(f, g *feedback) (list []difference) {
	for m := range f.maps {
		there := make(map[ijon.Touch]int) // 1 in f, 2 in g, 3 in both
		for k, touches := range [2][]ijon.Touch{f.maps[m], g.maps[m]} {
			for _, t := range touches {
				t.Event, t.Retired = 0, false
				there[t] |= 1 << uint(k)
			}
		}
		for t, in := range there {
			if in != 3 {
				list = append(list, difference{ijon.Map(m), t})
			}
		}
	}
	sort.Slice(list, func(i, j int) bool { return list[i].less(&list[j]) })
	return list
}

func (d *difference) less(e *difference) bool {
	switch {
	case d.of != e.of:
		return d.of < e.of
	case d.ID != e.ID:
		return d.ID < e.ID
	case d.Element != e.Element:
		return d.Element < e.Element
	}
	return d.Value < e.Value
}

// seedOf is the seed of a run of input: the same input has the same
// randomness, and so has each start of a schedule. What is missing of a header
// is zero.
func seedOf(input []byte) uint64 {
	size := len(input)
	if l := ijon.Declared(); l.Record > 0 {
		size = l.Header
		input = input[:least(len(input), size)]
	}
	h := ijon.HashUint(ijon.Hash, uint64(size))
	for ; size >= 0; size -= 8 {
		var word [8]byte
		input = input[copy(word[:], input):]
		h = ijon.HashUint(h, binary.LittleEndian.Uint64(word[:]))
	}
	return h
}

// least is the smaller one.
func least(a, b int) int {
	if a < b {
		return a
	}
	return b
}
