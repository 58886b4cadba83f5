//go:build go1.27

package search

import (
	"reflect"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// TestAnEntryKnowsWhereSomethingNewCame plays walk to its third place and back,
// twice: the second time nothing is new.
func TestAnEntryKnowsWhereSomethingNewCame(t *testing.T) {
	probe.Enable()
	s := idle(0)
	s.guides = channels{true, true, true, true, true}
	c := new(candidate)
	play := func() []int {
		probe.Begin(1)
		walk(t, []byte{2, 0, 0, 0, 1, 0, 0, 0, 0, 0}) // wait, east, west, east, and a mistake
		probe.End()
		s.Feedback.Read(nil)
		c.begin()
		s.look(c)
		return c.newAt()
	}
	if got := play(); !reflect.DeepEqual(got, []int{1, 2, 3, 4}) {
		t.Errorf("%v", got)
	}
	s.learn(c, nil)
	if got := play(); len(got) != 0 {
		t.Errorf("again %v", got)
	}
}

func TestUnitsAreRisingAndFew(t *testing.T) {
	var c candidate
	for _, event := range []uint32{8, 2, 2, 11, 0, 4, 6, 1, 9, 3, 5, 4} {
		c.news[channelSet].add(probe.Touch{Event: event})
	}
	if got, want := c.newAt(), []int{3, 4, 5, 6, 7, 9, 10, 12}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
