//go:build go1.27

package schedule

import (
	"encoding/binary"
	"sort"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

const (
	headerBytes = 11
	recordBytes = 6
	maxInput    = headerBytes + maxEvents*recordBytes

	// Both bound a run, so that it takes a second or so. Later events are left out.
	maxEvents     = scenario.MaxSteps - 1
	maxOperations = 500 // of a client
)

// The times of a run at the fastest tempo. Each further tempo doubles them.
const (
	tempos     = 5
	leastThink = 4 * time.Millisecond
	thinkTimes = 3                         // each twice the one before
	longestGap = 128512 * time.Microsecond // from event to event; the mean is 25 ms
	longest    = 2 * longestGap            // of an event

	earlyOneIn  = 8 // runs has faults before the servers work
	atOnceOneIn = 4 // crashes after a rare operation comes before the next operation
)

// A schedule is a decoded input.
type schedule struct {
	spec   *scope.Spec
	seed   uint64
	tempo  uint
	think  time.Duration
	begin  time.Duration // before it nothing fails
	events []event
	next   time.Duration // when another event would come
	quiet  time.Duration // of that time, what a long outage has taken
}

// An event is a kind with its random choices.
type event struct {
	*kind
	at, lasts time.Duration
	machine   int // an index of Spec.Machines
	choice    int // among the links of the shape, or the directions of a change of version
	amount    int64
	seed      uint64
}

// newSchedule returns a schedule without events.
func newSchedule(c *scope.Spec, seed uint64, tempo, think uint, early bool) *schedule {
	s := &schedule{spec: c, seed: seed, tempo: tempo, think: leastThink << tempo << think}
	if !early {
		s.begin = c.Startup
	}
	return s
}

// decode reads an input. Any bytes are one.
func decode(c *scope.Spec, input []byte) *schedule {
	var data [maxInput]byte
	n := copy(data[:], input)
	tempo := uint(data[8] % tempos)
	s := newSchedule(c, binary.LittleEndian.Uint64(data[:]), tempo, uint(data[9]%thinkTimes), data[9]/thinkTimes%earlyOneIn == earlyOneIn-1)
	s.events, s.next = make([]event, 0, n/recordBytes), s.begin+scale(data[10], longestGap<<tempo)
	for from := headerBytes; from+recordBytes <= n && s.hasRoom(); from += recordBytes {
		s.add(*(*record)(data[from:]))
	}
	return s
}

// A record is the bytes of an event.
type record [recordBytes]byte

// The bytes of a record.
const (
	kindByte = iota
	machineByte
	choiceByte
	gapByte
	lastsByte
	seedByte
)

func (r record) kind() *kind { return &kinds[int(r[kindByte])%len(kinds)] }

// hasRoom reports whether another event is played.
func (s *schedule) hasRoom() bool {
	return s.next-s.begin-s.quiet <= maxOperations*(leastThink<<s.tempo)
}

// decode returns the event of a record that comes next.
func (s *schedule) decode(r record) event {
	machines := len(s.spec.Machines)
	e := event{
		kind: r.kind(), at: s.next, lasts: scale(r[lastsByte], longest<<s.tempo), amount: s.amount(r.kind(), r[choiceByte]),
		machine: int(r[machineByte]) % machines, choice: int(r[choiceByte]), seed: uint64(r[seedByte]),
	}
	switch e.Shape {
	case fault.Halves:
		e.choice = int(binary.LittleEndian.Uint16(r[machineByte:]))
	case fault.ToClients:
		e.choice = int(r[machineByte]) / machines
	}
	if e.Span == fault.Long && e.Shape == fault.Isolate { // so that it outlasts the timers of both sides
		e.choice += bothWays - e.choice%directions
	}
	if e.Span == fault.Long { // the cluster first has time to get over the events before
		e.at, e.lasts = e.at+scope.LeastTime, min(outageOf(r[lastsByte]), s.spec.LongestOutage)
	}
	return e
}

// add adds the event of a record, and returns it. The next one comes after a long outage, and not
// during it. If the cluster's limits forbid the outage, it takes no time.
func (s *schedule) add(r record) event {
	e := s.decode(r)
	if e.Span == fault.Long {
		if c := s.converter(); c.step(e).Outage {
			s.quiet = e.at + e.lasts - s.next
			s.next += s.quiet
		} else {
			e = event{kind: &kinds[0], at: s.next, seed: e.seed}
		}
	}
	s.events = append(s.events, e)
	s.next += scale(r[gapByte], longestGap<<s.tempo)
	return e
}

// outageOf maps a byte to the length of an outage, from 4 s on, where one more is about 4 % more.
func outageOf(b byte) time.Duration { return (16 + time.Duration(b%16)) << (b / 16) * time.Second / 4 }

// amount returns the one that a byte selects from the range of a kind.
func (s *schedule) amount(k *kind, b byte) int64 {
	sign, span := int64(1), k.Amount.Max-k.Amount.Min
	switch {
	case k.action.Unit == fault.Share:
		return k.Amount.Min + int64(b)*(span+1)/256
	case k.action.Unit == fault.Offset && b%2 == 1:
		sign, b = -1, b-1
	case k.crashesSoon() && b%atOnceOneIn == 0:
		return 0
	case k.action.Has(fault.OnGoroutine) && s.spec.Aimed: // a long delay, or nothing else would happen meanwhile
		b = 128 + b/2
	}
	return sign * (k.Amount.Min + int64(scale(b, time.Duration(span))))
}

func (k *kind) crashesSoon() bool { return k.Shape == fault.Soon && k.action.Has(fault.Crashes) }

// scale maps a byte to a time from 0 to max, where one more is about 3 % more. The byte is a
// float with five bits of mantissa.
func scale(b byte, max time.Duration) time.Duration {
	value := func(b byte) time.Duration { return (32+time.Duration(b%32))<<(b/32) - 32 }
	return max * value(b) / value(255)
}

// eventAt returns the index of the event that is the current one at some time: the last one that
// has happened, or one past the end when another one would come.
func (s *schedule) eventAt(at time.Duration) int {
	if at >= s.next {
		return len(s.events)
	}
	next := sort.Search(len(s.events), func(i int) bool { return s.events[i].at > at })
	return max(next-1, 0) // what happens before the first event belongs to it
}
