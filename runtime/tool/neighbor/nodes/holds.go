//go:build go1.27

package nodes

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file has the changes of steps that hold a goroutine, or that disturb a callback or a disk.

func actsOnDisk(s *scenario.Step) bool {
	return s.Verb == scenario.SlowDisk || s.Verb == scenario.FailDisk
}

// missesDisk reports whether a fault of a disk has met no call, although its node has not exited.
func (t *trial) missesDisk() bool {
	return slices.ContainsFunc(t.losses, func(loss wire.Idle) bool {
		return actsOnDisk(&t.Steps[loss.Step]) && !slices.Contains(t.played.Exited, loss.Step)
	})
}

// otherPlaces lets the trigger of step i wait at other locks and channels, if it waits at one. An edit may have moved
// the statement into another function, which probably belongs to the same type or package.
func (s *search) otherPlaces(t *trial, i int) (all []change) {
	const mostPlaces = 16
	original := t.Steps[i].When
	function, isPlace := functionOf(original.Name)
	if !isPlace {
		return nil
	}
	likeness := func(place string) int {
		other, _ := functionOf(place)
		return commonPrefix(function, other)
	}
	places := ordered.Filter(s.best.played.Places, func(place string) bool { return place != original.Name })
	slices.SortStableFunc(places, func(a, b string) int { return likeness(b) - likeness(a) })
	for _, nth := range slices.Compact([]int{1, original.Nth}) {
		for _, place := range ordered.Head(places, mostPlaces) {
			all = append(all, waitAt(i, original.Name, place, nth))
		}
	}
	return asSpeculative(all)
}

// waitAt lets the trigger of step i wait for the nth visit of a place, and not at its old place.
func waitAt(i int, old, place string, nth int) change {
	return editStep(inPlaceOf(place, old), i, func(edited *scenario.Step) {
		edited.When.Name = place
		edited.When.Nth = nth
	})
}

// functionOf returns the function in the name of a place, such as "lock in kv.(*DB).Put".
func functionOf(place string) (function string, ok bool) {
	_, function, ok = strings.Cut(place, " in ")
	return function, ok
}

func commonPrefix(a, b string) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
