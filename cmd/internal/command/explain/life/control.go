package life

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A control is what the other acknowledged values say of the places where one may be.
type control struct {
	others int
	usual  map[look]bool // in which most of them are found
	seen   map[place]map[*value]bool
}

func (s *search) controlOf(v *value) *control {
	c := &control{others: s.controls, usual: map[look]bool{}, seen: map[place]map[*value]bool{}}
	if v.Result == wire.Succeeded {
		c.others--
	}
	byLook := map[look]map[*value]bool{}
	for key, values := range s.sightings {
		addOthers(byLook, key.look, values, v)
	}
	for l, values := range byLook {
		c.usual[l] = len(values) >= 2 && 2*len(values) >= c.others
	}
	for key, values := range s.sightings {
		if c.trusts(key.look) {
			addOthers(c.seen, key.place, values, v)
		}
	}
	return c
}

func addOthers[K comparable](sets map[K]map[*value]bool, key K, values map[*value]bool, except *value) {
	if sets[key] == nil {
		sets[key] = map[*value]bool{}
	}
	for v := range values {
		if v != except {
			sets[key][v] = true
		}
	}
}

func (c *control) trusts(l look) bool { return l.form == plain && l.grade == alone || c.usual[l] }

// shows reports whether other values can be seen in some places. A single one may be there by chance.
func (c *control) shows(some func(place) bool) bool {
	var first *value
	for p, values := range c.seen {
		if !some(p) {
			continue
		}
		for v := range values {
			if c.others == 1 || first != nil && v != first {
				return true
			}
			first = v
		}
	}
	return false
}

func inMessages(p place) bool { return p.file == nil }

func onDiskOf(machine string) func(place) bool {
	return func(p place) bool { return p.file != nil && p.machine == machine }
}

// sift returns the spots that count, and how many have to be taken for chance.
func (s *search) sift(v *value, c *control) (spots []*spot, chance int) {
	constant := s.constants(v)
	shown := map[bool]bool{false: c.shows(inMessages), true: c.shows(func(p place) bool { return p.file != nil })}
	const enough = 3 // other values, of which some would be seen
	for _, o := range v.spots {
		switch step := &s.steps[o.step]; {
		case o.superseded, step.At < v.Began, constant[o.context], o.form != plain && !c.usual[o.look]:
		case o.grade == random, !shown[o.onDisk] && c.others >= enough:
			chance++
		default:
			o.unsure = !c.trusts(o.look)
			spots = append(spots, o)
		}
	}
	return spots, chance
}

// constants returns the contexts in which the bytes of a value are something else: they are there
// before it is written, or in the requests that write others.
func (s *search) constants(v *value) map[context]bool {
	for _, o := range v.spots {
		if len(s.between[o.context.neighbors]) < 2 { // these alone tell it from other values
			o.context.before = [3]byte{}
		}
	}
	requests := map[int]bool{}
	for w, step := range s.requests {
		requests[step] = requests[step] || w != v
	}
	constant, foreign := map[context]bool{}, map[context]int{}
	for _, o := range v.spots {
		if s.steps[o.step].At < v.Began {
			constant[o.context] = true
		} else if requests[o.step] {
			foreign[o.context]++
		}
	}
	// Requests may also repeat earlier values. Then its own has it in no other context.
	own, sent := s.requests[v]
	if sent && slices.ContainsFunc(v.spots, func(o *spot) bool {
		return o.step >= own && s.steps[o.step].Machine == clients && foreign[o.context] == 0 && !constant[o.context]
	}) {
		for c, n := range foreign {
			constant[c] = constant[c] || n >= 2
		}
	}
	return constant
}
