//go:build go1.26

package search

import (
	"reflect"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
)

// TestAnEntryKnowsWhereSomethingNewCame plays walk to its third place and back,
// twice: the second time nothing is new.
func TestAnEntryKnowsWhereSomethingNewCame(t *testing.T) {
	ijon.Enable()
	s := idle(0)
	s.guides = channels{true, true, true, true, true}
	c := new(candidate)
	play := func() []int {
		ijon.Begin(1)
		walk(t, []byte{2, 0, 0, 0, 1, 0, 0, 0, 0, 0}) // wait, east, west, east, and a mistake
		ijon.End()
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
	var list []int
	for _, unit := range []int{5, 3, 5, 9, 1, 3, 20, 12, 15, 7, 30} {
		list = addUnit(list, unit)
	}
	if want := []int{3, 5, 7, 9, 12, 15, 20, 30}; !reflect.DeepEqual(list, want) {
		t.Errorf("%v, want %v", list, want)
	}
}
