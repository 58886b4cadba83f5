//go:build go1.27

package probe

import "sync"

// A Passage says that a node has come to a place that a [Suspicion] may wait for. Generated code reports annotations
// with [Pass] and [Miss]. The engine adds the node, reports the events of the world, and calls [Run.Match] for all of
// them in the order of their time. A Passage has no pointers, so it can be sent to another process.
type Passage struct {
	Place  ID
	Missed uint8 // 0, or 1 + the index of the first part of the annotation's clause if that is false
	Margin uint8 // of that part; see [Conjunct]

	Repeats uint32 // a miss stands for so many further ones

	// Moment increases from passage to passage, and is above 0. But the passages of one event have the same, such as
	// those of a partition for each node, so that the event takes an attempt only one stage further.
	Moment int32
	Node   uint64 // the [TextValue] of its name
	Values [MaxValues]uint64
}

// The places that are no annotations.
const (
	PlaceStart     ID = -1 - iota // a process of the node begins, also its first
	PlaceCrash                    // a process of the node ends, for whatever reason
	PlacePowerCut                 // at the same moment, if the crash may lose what is not synced
	PlacePartition                // links are cut; this comes for each node of the smaller side, or of two equal sides
	PlaceHeal                     // all links of such a node work again
	PlaceRequest                  // the node gets a request; the values are the TextValue of its operation, and its number
	PlaceAnswer                   // a request has succeeded; the values are the same

	PlaceEnter // the value is the number of a function; see [Enter]
	PlaceLeave

	worldPlaces = int(-PlaceLeave)
)

// Pass reports that the clause if of an annotation is true, with the annotation's values. Generated code calls it just
// before the annotation's own function, if the annotation is a stage or has a goal.
func Pass(id ID, values ...uint64) {
	if raceEnabled {
		defer Hide()()
	}
	if counting && matcher.awaits(id) {
		p := Passage{Place: id}
		copy(p.Values[:], values)
		report(p)
	}
}

// Miss reports that the clause if of an annotation is false. Part is the index in [Annotation.Guard] of its first false
// part, and the margin is as for [Conjunct].
func Miss(id ID, part int, margin uint64) {
	if raceEnabled {
		defer Hide()()
	}
	if !counting {
		return
	}
	if first := missedBin[id]; first != 0 && !hitAgain(first+uint32(part)) {
		hitBinIn(first+uint32(part), peekEvent)
	}
	if matcher.hearsMisses[id] {
		report(Passage{Place: id, Missed: uint8(1 + part), Margin: uint8(margin)})
	}
}

// missedBin has for each property the bin of the first part of its clause if, or 0.
var missedBin [maxIDs]uint32

// Enter reports that a goroutine enters a function that a condition asks about. The rewriter numbers these functions.
func Enter(function int) { Pass(PlaceEnter, uint64(function)) }

// Leave is like [Enter] when the function returns or panics.
func Leave(function int) { Pass(PlaceLeave, uint64(function)) }

func report(p Passage) {
	switch {
	case inStringMethod.Load():
	case wanted.passage != nil:
		wanted.passage(p)
	default:
		if v := matchAlone(p); v != nil {
			fail(v)
		}
	}
}

// alone guards the matcher of a program that no engine runs one goroutine at a time.
var alone struct {
	sync.Mutex
	moment int32
}

func matchAlone(p Passage) *Violation {
	alone.Lock()
	defer alone.Unlock()
	alone.moment++
	p.Moment, p.Node = alone.moment, TextValue(string(rune('a'+random.node)))
	return Run{}.Match(&p, nil)
}
