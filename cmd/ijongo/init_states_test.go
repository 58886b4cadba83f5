package main

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/suggest"
)

func TestKeepIfIdle(t *testing.T) {
	for last, want := range map[string]int{suggest.Unvisited: suggestions, "": 1, suggest.Rising: 0} {
		list := slices.Repeat([]suggest.Suggestion{{Dropped: suggest.Unvisited}}, 2*suggestions)
		list[len(list)-1].Dropped = last
		if keepIfIdle(list); len(kept(list)) != want {
			t.Errorf("the last is %q: %d are kept, want %d", last, len(kept(list)), want)
		}
	}
}
