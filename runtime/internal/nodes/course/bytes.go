//go:build go1.27

package course

import "encoding/binary"

// This file converts a byte input to a course. Such an input has a seed, a [Header], and then its events.

const (
	seedBytes  = 8
	eventBytes = 4
)

// An Event is four bytes of an input, which stand for one step.
type Event struct {
	Kind    int // an index into the kinds of the layout
	A, B, C byte
}

// SeedOf returns the seed of an input.
func SeedOf(input []byte) uint64 {
	var seed [seedBytes]byte
	copy(seed[:], input)
	return binary.LittleEndian.Uint64(seed[:])
}

// HeaderOf returns a copy of the header of an input. The bytes that a short input lacks are 0.
func (v *Vocabulary) HeaderOf(input []byte) Header {
	h := make(Header, v.headerSize())
	copy(h, input[min(len(input), seedBytes):])
	return h
}

// Input returns the byte input that has a seed, the header, and no events.
func (h Header) Input(seed uint64) []byte {
	return append(binary.LittleEndian.AppendUint64(nil, seed), h...)
}

// FromBytes sets c to the course of an input, and reuses the memory of its steps. The setup has the settings of the
// input's header. Events beyond those that a scenario can have are left out, since other fuzzers may make longer inputs.
func (v *Vocabulary) FromBytes(c *Course, input []byte, setup *Setup) {
	*c = Course{
		Seed: SeedOf(input), Settings: setup.Choices(), Away: v.HeaderOf(input).Away(setup),
		Pace: LeastPace(), Steps: c.Steps[:0],
	}
	events := input[min(len(input), seedBytes+v.headerSize()):]
	for ; len(events) >= eventBytes && len(c.Steps) < MaxEvents; events = events[eventBytes:] {
		kind := int(events[0]) % (firstOpKind + len(v.Ops))
		c.Steps = append(c.Steps, v.Decode(Event{kind, events[1], events[2], events[3]}, setup))
	}
}
