package repro

import (
	"encoding/binary"
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file removes many parts of a scenario of nodes at once.

// removeMost shortens a long run. The triggers go last, because until then many waits could take their place.
func (k *nodeShrinker) removeMost(runs int) {
	k.lab.Doing = "leaving out steps"
	k.tidy()
	k.removeAlike()
	if slices.ContainsFunc(k.parts(), part.hasTrigger) {
		k.remove(runs, func(p part) bool { return !p.hasTrigger() })
	}
	k.remove(runs, func(part) bool { return true })
}

// tidy makes the changes that leave the run as it is. It drops what had no effect or came after the failure, and
// writes "it" where it can.
func (k *nodeShrinker) tidy() {
	var all, parts []part
	for _, p := range k.parts() {
		p = p.withIt()
		all = append(all, p)
		p.idle = p.idle && p.For <= 0 // the end of a fault also ends others
		if p.idle {
			p.Action = waitPart(0).Action
		}
		if !p.idle || p.hasTrigger() {
			parts = append(parts, p)
		}
	}
	if !k.tryParts(parts) { // a crash that never came may still have called off another
		k.tryParts(all)
	}
}

// removeAlike tries to do without each kind of fault and each operation. Most failures need few of them.
func (k *nodeShrinker) removeAlike() {
	type kind struct {
		verb scenario.Verb
		name string
	}
	tried := map[kind]bool{}
	for _, first := range k.parts() {
		if gone := (kind{first.Verb, first.Name}); !tried[gone] {
			tried[gone] = true
			k.tryParts(slices.DeleteFunc(k.parts(), func(p part) bool { return !p.hasTrigger() && kind{p.Verb, p.Name} == gone }))
		}
	}
}

// remove removes parts that may go, by delta debugging. It gets as many runs again if they have halved the scenario.
func (k *nodeShrinker) remove(runs int, mayGo func(part) bool) {
	for {
		before := len(k.best.Scenario.Steps)
		k.left = runs
		sublists(k.parts(), mayGo, k.tryParts, func() bool { return k.left > 0 && k.err == nil })
		exhausted := k.left <= 0
		k.tidy()
		if !exhausted || 2*len(k.best.Scenario.Steps) >= before {
			return
		}
	}
}

// sublists tries ever shorter lists, while goOn allows it. [fuzz.Minimize] chooses them, as events that are the
// indexes of the parts that may go.
func sublists(parts []part, mayGo func(part) bool, try func([]part) bool, goOn func() bool) {
	const indexSize = 2 // a scenario has at most twice MaxNodeSteps parts
	var all []byte
	for i, p := range parts {
		if mayGo(p) {
			all = binary.BigEndian.AppendUint16(all, uint16(i))
		}
	}
	shortest := len(all)
	fuzz.Minimize(all, ijon.Layout{Record: indexSize}, 4*shrinkRuns, func(indexes []byte) bool {
		size := len(indexes)
		if size == shortest || !goOn() { // Minimize also tries smaller bytes, which would be other parts
			return false
		}
		var kept []part
		for i, p := range parts {
			listed := len(indexes) > 0 && int(binary.BigEndian.Uint16(indexes)) == i
			if listed {
				indexes = indexes[indexSize:]
			}
			if listed || !mayGo(p) {
				kept = append(kept, p)
			}
		}
		if !try(kept) {
			return false
		}
		shortest = size
		return true
	})
}
