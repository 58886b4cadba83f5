package ordered

import (
	"fmt"
	"testing"
)

func TestGroups(t *testing.T) {
	initial := func(s string) byte { return s[0] }
	if got, want := fmt.Sprint(Groups([]string{"b2", "a1", "b1", "c1", "a2"}, initial)), "[[b2 b1] [a1 a2] [c1]]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got := Groups(nil, initial); got != nil {
		t.Errorf("of nothing: %v", got)
	}
}

func TestInTurns(t *testing.T) {
	if got, want := fmt.Sprint(InTurns([]int{1, 4}, nil, []int{2, 5, 6}, []int{3})), "[1 2 3 4 5 6]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
