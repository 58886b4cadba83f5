//go:build go1.27

package ordered

import (
	"fmt"
	"slices"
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

func TestLists(t *testing.T) {
	list := []int{3, 1, 4, 1, 6}
	isEven := func(n int) bool { return n%2 == 0 }
	for _, c := range []struct {
		name string
		got  any
		want string
	}{
		{"Map", Map(list, isEven), "[false false true false true]"},
		{"Find", Find(list, isEven), "4"},
		{"Find without a match", Find(list[:2], isEven), "0"},
		{"Count", Count(list, isEven), "2"},
		{"Head", Head(list, 2), "[3 1]"},
		{"Head of a short list", Head(list, 9), "[3 1 4 1 6]"},
		{"Distinct", Distinct(list), "[1 3 4 6]"},
		{"By", slices.MinFunc(list, By(func(n int) int { return n % 4 })), "4"},
		{"the list afterwards", list, "[3 1 4 1 6]"},
	} {
		if got := fmt.Sprint(c.got); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}
