package shrinker

import (
	"encoding/binary"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/delta"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file removes many parts of a scenario of nodes at once.

// removeMost shortens a long run. It removes triggers last, because a long run has many waits, which could replace
// a trigger by chance.
func (k *shrinker) removeMost(runs int) {
	k.Lab.Doing = leavingOut
	k.removeAlike()
	if slices.ContainsFunc(k.parts(), part.hasTrigger) {
		k.remove(runs, func(p part) bool { return !p.hasTrigger() })
	}
	k.remove(runs, func(part) bool { return true })
}

// removeAlike tries to do without each kind of fault and each operation. Most failures need few of them.
func (k *shrinker) removeAlike() {
	for _, kind := range kindsOf(k.parts()) {
		k.tryParts(kind.removedFrom(k.parts()))
	}
}

// An actionKind is a verb, with the name of its operation or callback.
type actionKind struct {
	verb scenario.Verb
	name string
}

// kindsOf returns the kinds of the parts that have no trigger.
func kindsOf(parts []part) (kinds []actionKind) {
	for _, p := range parts {
		if kind := (actionKind{p.Verb, p.Name}); !p.hasTrigger() && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// removedFrom returns parts without those of the kind that have no trigger.
func (kind actionKind) removedFrom(parts []part) []part {
	isRemoved := func(p part) bool { return !p.hasTrigger() && actionKind{p.Verb, p.Name} == kind }
	return slices.DeleteFunc(slices.Clone(parts), isRemoved)
}

// remove uses delta debugging on the parts that removable selects.
func (k *shrinker) remove(runs int, removable func(part) bool) {
	k.InRounds(runs, func() { k.sublists(k.parts(), removable) })
}

// indexSize is the number of bytes in the encoded index of a part. A scenario has at most twice MaxNodeSteps parts.
const indexSize = 2

// sublists tries ever shorter sublists of parts, until the round has no runs left. To reuse [delta.Minimize], which
// shrinks bytes, it encodes the indexes of the removable parts as a byte input, and decodes each candidate.
func (k *shrinker) sublists(parts []part, removable func(part) bool) {
	var all []byte
	for i, p := range parts {
		if removable(p) {
			all = binary.BigEndian.AppendUint16(all, uint16(i))
		}
	}
	shortest := len(all)
	delta.Minimize(all, probe.Layout{Record: indexSize}, 4*shrink.ShrinkRuns, func(indexes []byte) bool {
		size := len(indexes)
		if size == shortest || k.IsSpent() { // a candidate of the same size has altered indexes, and is no sublist
			return false
		}
		if !k.tryParts(decodeSublist(parts, removable, indexes)) {
			return false
		}
		shortest = size
		return true
	})
}

// decodeSublist returns the parts whose indexes are listed, in ascending order, and the parts that cannot be removed.
func decodeSublist(parts []part, removable func(part) bool, indexes []byte) []part {
	var kept []part
	for i, p := range parts {
		listed := len(indexes) > 0 && int(binary.BigEndian.Uint16(indexes)) == i
		if listed {
			indexes = indexes[indexSize:]
		}
		if listed || !removable(p) {
			kept = append(kept, p)
		}
	}
	return kept
}
