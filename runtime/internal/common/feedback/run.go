//go:build go1.27

package feedback

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Run is what a run touched.
type Run struct {
	Counters []byte // of the edges
	Maps     [probe.NumMaps][]probe.Touch
	Units    int // played; what was touched later was touched while the system came to rest

	// Known is how many of them an aimed search has taken from an earlier run. They are no
	// visits, or a burst would make each rare cell on its way seem common.
	Known int
}

// Read fetches the feedback of the run that ended last.
func (f *Run) Read(counters []byte) {
	f.Counters, f.Units = counters, int(probe.Event())
	for m := range f.Maps {
		f.Maps[m] = probe.Run{}.Touched(probe.Map(m), f.Maps[m][:0])
	}
}

func (f *Run) Copy(from *Run) {
	f.Counters, f.Units = append(f.Counters[:0], from.Counters...), from.Units
	for m := range f.Maps {
		f.Maps[m] = append(f.Maps[m][:0], from.Maps[m]...)
	}
}

// At sets the event of everything touched to the last of n, for a harness
// that never calls Step.
func (f *Run) At(n int) {
	if f.Units = n; n == 0 {
		return
	}
	for _, touches := range f.Maps {
		for i := range touches {
			touches[i].Event = uint32(n - 1)
		}
	}
}

// During reports whether something was touched while the input was played. No
// input that goes on from there leads to what comes later.
func (f *Run) During(t *probe.Touch) bool { return int(t.Event) < f.Units }

// Cut leaves what was touched in the first n units, and of how often that was,
// that it was. What slots had then is not known.
func (f *Run) Cut(n int) {
	for m, touches := range f.Maps {
		kept := touches[:0]
		for _, t := range touches {
			if int(t.Event) < n && probe.Map(m) != probe.Slots {
				t.Value = 1
				kept = append(kept, t)
			}
		}
		f.Maps[m] = kept
	}
}

// Salts keep an edge from cancelling a value of the same number. Those of the
// maps follow saltEdge.
const (
	saltEdge    = 1
	saltMaps    = saltEdge + 1
	saltRetired = saltMaps + uint64(probe.NumMaps)
)

// feature is the hash of one element of the feedback: what it is, and how it was.
func feature(salt, element, value uint64) uint64 {
	return probe.HashUint(probe.HashUint(salt<<56, element), value)
}

// Hash is a hash of the whole feedback, whatever the order in which it was
// touched.
func (f *Run) Hash() (sum uint64) {
	for at, n := range Counted(f.Counters) {
		sum += feature(saltEdge, uint64(at), uint64(classes[n]))
	}
	for m, touches := range f.Maps {
		for _, t := range touches {
			element := t.Element
			if probe.Map(m) == probe.Slots {
				element = SlotKey(t)
			}
			sum += feature(saltMaps+uint64(m), element, t.Value)
			if t.Retired {
				sum += feature(saltRetired, element, 0)
			}
		}
	}
	return sum
}

// Events is a hash of what was touched and of the events in which it was.
func (f *Run) Events() (sum uint64) {
	for m, touches := range f.Maps {
		for _, t := range touches {
			sum += feature(saltMaps+uint64(m), t.Element, uint64(t.Event))
		}
	}
	return sum
}

// Touched is what the run brings, for commands that look for few inputs that
// together bring everything.
func (f *Run) Touched() *wire.Touched {
	w := new(wire.Touched)
	add := func(salt, element, value uint64) { w.Features = append(w.Features, feature(salt, element, value)) }
	for at, n := range Counted(f.Counters) {
		add(saltEdge, uint64(at), uint64(classes[n]))
		w.Edges = append(w.Edges, uint32(at))
	}
	for m, touches := range f.Maps {
		for _, t := range touches {
			switch salt := saltMaps + uint64(m); probe.Map(m) {
			case probe.Values:
				add(salt, t.Element, uint64(CountClass(t.Value)))
			case probe.Slots:
				w.Slots = append(w.Slots, wire.Reach{Slot: SlotKey(t), Value: t.Value})
				if t.Retired {
					add(saltRetired, SlotKey(t), 0)
				}
			default:
				add(salt, t.Element, 0)
			}
		}
	}
	for _, t := range f.Maps[probe.Bins] {
		w.Bins = append(w.Bins, uint32(t.Element))
	}
	w.Visited = slices.Compact(slices.Sorted(f.Visited))
	return w
}

// Visited yields the annotations that have left a value or a record, some of them often.
func (f *Run) Visited(yield func(probe.ID) bool) {
	for _, m := range [...]probe.Map{probe.Values, probe.Slots} {
		for _, t := range f.Maps[m] {
			if !yield(t.ID) {
				return
			}
		}
	}
}

// SlotKey identifies the slot of a touch: its annotation and its key.
func SlotKey(t probe.Touch) uint64 { return probe.HashUint(uint64(t.ID), t.Element) }

// IsSituation reports whether the bins of a kind of item describe the state of a system, so that a search can return
// to them.
func IsSituation(kind string) bool { return kind == "cross" || kind == "trans" || kind == "seq" }
