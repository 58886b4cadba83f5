package cluster

import (
	"encoding/binary"
	"sort"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// An input is a header and a record for each event:
//
//	bytes 0..7  seed of the run, little endian
//	byte 8      how fast all happens: in a run of 2 seconds, or of up to 30
//	byte 9      how close the operations of clients are; in one run of 8 faults begin at once
//	byte 10     time before the first event
//	then, for each event:
//	  byte 0    its kind, an index into kinds
//	  byte 1    a machine
//	  byte 2    another one, or how much
//	  byte 3    time until the next event
//	  byte 4    how long it lasts
//	  byte 5    seed of all that is random from then on
//
// The first events alone are a run that begins as the whole one does, up to the time of the
// next event. So the search can go on from a situation: it keeps the events up to there, and
// adds others.
const (
	headerBytes = 11
	recordBytes = 6

	// Both bound a run, so that it takes a second or so. Later events are left out.
	maxEvents     = scenario.MaxSteps - 1
	maxOperations = 500 // of a client

	// Whoever goes back to a situation plays a whole run again, and learns less than from another
	// random one as long as faults are left that these find.
	randomRuns = 500

	maxInput = headerBytes + maxEvents*recordBytes
)

// A schedule is an input as it is read. What is missing of it is zero.
type schedule struct {
	seed   uint64
	pause  time.Duration // between two operations of a client, on average
	begin  time.Duration // before it nothing fails
	events []event
	next   time.Duration // when another event would come
}

type event struct {
	kind  int
	a, b  byte
	at    time.Duration
	lasts time.Duration
	salt  byte // of the seed from then on
}

// read reads an input.
func (c *Cluster) read(input []byte) *schedule {
	var data [maxInput]byte
	n := copy(data[:], input)
	slow := data[8] % 5
	pause := 4 * time.Millisecond << slow
	s := &schedule{
		seed:   binary.LittleEndian.Uint64(data[:]),
		pause:  pause << (data[9] % 3),
		events: make([]event, 0, n/recordBytes),
	}
	unit := 16 * time.Microsecond << slow // from event to event it is 25 ms on average, or up to 0.4 s
	if data[9]/3%8 != 7 {
		s.begin = c.Startup
	}
	s.next = s.begin + scale(data[10], unit)
	for from := headerBytes; from+recordBytes <= n && s.next-s.begin <= maxOperations*pause; from += recordBytes {
		r := data[from : from+recordBytes]
		s.events = append(s.events, event{
			kind: int(r[0]) % len(kinds), a: r[1], b: r[2],
			at: s.next, lasts: scale(r[4], 2*unit), salt: r[5],
		})
		s.next += scale(r[3], unit)
	}
	return s
}

// scale is a byte as a time, from 0 to 8032 units, where one more is about 3 % more.
func scale(b byte, unit time.Duration) time.Duration {
	return time.Duration((32+int(b%32))<<(b/32)-32) * unit
}

// number is the event that is the current one at some time: the last one that has
// happened, or one past the end when another one would come.
func (s *schedule) number(at time.Duration) int {
	if at >= s.next {
		return len(s.events)
	}
	next := sort.Search(len(s.events), func(i int) bool { return s.events[i].at > at })
	if next == 0 {
		return 0 // what happens before the first event belongs to it
	}
	return next - 1
}

// layout is how an engine sees the inputs of the cluster. If the search is aimed at some code, there are
// more of the faults that wait for it.
func (c *Cluster) layout() ijon.Layout {
	l := ijon.Layout{Header: headerBytes, Record: recordBytes, Most: maxEvents, Random: randomRuns, Scenarios: true, Nodes: func([]byte) int { return len(c.machines) }}
	aimed := len(aims()) > 0
	if !aimed {
		// Some bugs come three times sooner with the one, and some with the other (docs/results.md).
		l.Lengths = []int{25, 100}
	}
	for _, k := range kinds {
		if aimed && k.window {
			k.Weight *= 4
		}
		if c.Faults&k.fault == 0 || k.fault == Upgrade|Downgrade && len(c.upgrades) == 0 {
			k.Weight = -1
		}
		l.Kinds = append(l.Kinds, k.Kind)
	}
	return l
}
