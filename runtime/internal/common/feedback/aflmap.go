//go:build go1.27

package feedback

import (
	"math/bits"

	"github.com/ijongo/ijongo/runtime/tool/afl"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// An AFLMap puts what a run has touched into the map that a tool of AFL++
// reads. Edges are there already.
type AFLMap struct {
	afl.Settings
	area     []byte   // nil if the map is too small
	best     []uint64 // IJON's slots; nil without
	notes    *Notes   // of what only observes
	feedback Run
}

func NewAFLMap(c *afl.Child) *AFLMap {
	probe.Run{}.NotePairs(false)
	return &AFLMap{Settings: c.Settings, area: c.Area, best: c.Slots, notes: NewNotes(c.Goal)}
}

// Fill is called when a run is over.
func (p *AFLMap) Fill() {
	p.feedback.Read(nil)
	if p.area != nil {
		p.values()
		p.bins()
		p.levels()
	}
	if p.best != nil && p.Maxima {
		p.maxima()
	}
}

// values are where they are in the runtime's own map, which is as large.
func (p *AFLMap) values() {
	if !p.Set {
		return
	}
	for _, v := range p.feedback.Maps[probe.Values] {
		if !p.notes.Muted(v.ID) {
			p.raise(v.Element, byteOf(v.Value))
		}
	}
}

func (p *AFLMap) bins() {
	if !p.Bins {
		return
	}
	for _, b := range p.feedback.Maps[probe.Bins] {
		if !p.notes.Muted(b.ID) {
			p.raise(feature(saltMaps+uint64(probe.Bins), b.Element, 0), 1)
		}
	}
}

// levels gives each level of a maximum a byte and one of AFL's eight classes of
// counts: a level that was never reached is something new.
func (p *AFLMap) levels() {
	if !p.Levels {
		return
	}
	for _, s := range p.feedback.Maps[probe.Slots] {
		if !p.notes.Muted(s.ID) {
			level := p.level(s)
			p.raise(slotHash(s)+level/8, classLeast[level%8])
		}
	}
}

// maxima raises the slots of IJON, which are never cleared: the tool keeps the
// input that came with the best value of each.
func (p *AFLMap) maxima() {
	for _, s := range p.feedback.Maps[probe.Slots] {
		if p.notes.Muted(s.ID) {
			continue
		}
		value := s.Value
		if s.Retired {
			value = ^uint64(0) // the tool can retire the slot
		}
		best := &p.best[slotIndex(s)%uint64(len(p.best))]
		*best = max(*best, value)
	}
}

// slotIndex is the number of an annotation as long as it has no keys, so that
// each of the first 512 has a slot of its own.
func slotIndex(s probe.Touch) uint64 {
	if s.Element == 0 {
		return uint64(s.ID)
	}
	return slotHash(s)
}

func slotHash(s probe.Touch) uint64 {
	return feature(saltMaps+uint64(probe.Slots), uint64(s.ID), s.Element)
}

// raise makes a byte of the area n, unless it is more.
func (p *AFLMap) raise(at uint64, n byte) {
	b := &p.area[at%uint64(len(p.area))]
	*b = max(*b, n)
}

func (p *AFLMap) level(s probe.Touch) uint64 {
	if s.Retired {
		return retiredLevel
	}
	if p.notes.Annotation(s.ID).Kind == probe.KindFloat {
		return s.Value >> 49 // sign, exponent and three bits: eight levels to the octave
	}
	return level(s.Value)
}

// The levels of integers: one for each value as long as these are near to an
// end of the order, or to the 0 of signed ones, and eight to the octave beyond.
const (
	fineLevels   = 512
	sideLevels   = fineLevels + 8*(64-9) // at least those of one side
	retiredLevel = 1 << 15
)

// level is the level of a value of a slot: more is better.
func level(value uint64) uint64 {
	if value != ^uint64(0) {
		value-- // see Slot.Value
	}
	const zero = 1 << 63 // of signed numbers
	switch value >> 62 {
	case 0:
		return levelsTo(value)
	case 1:
		return 2*sideLevels - levelsTo(zero-value)
	case 2:
		return 2*sideLevels + levelsTo(value-zero)
	}
	return 4*sideLevels - levelsTo(^value)
}

// levelsTo is how far a value is from one end, in levels.
func levelsTo(n uint64) uint64 {
	if n < fineLevels {
		return n
	}
	octave := uint64(bits.Len64(n)) - 10 // 0 for the first one beyond
	return fineLevels + 8*octave + n>>(octave+6)&7
}
