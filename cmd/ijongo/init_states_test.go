package main

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/project/suggest"
)

func TestKeepUnvisited(t *testing.T) {
	for last, best := range map[string]int{suggest.Unvisited: suggestions, "": suggestions - 1, suggest.Rising: suggestions} {
		list := slices.Repeat([]suggest.Suggestion{{Dropped: suggest.Unvisited}}, 2*suggestions)
		list[len(list)-1].Dropped = last
		if keepUnvisited(list); len(kept(list)) != suggestions || len(kept(list[:best])) != best || list[len(list)-1].Dropped != last {
			t.Errorf("the last is %q: got %+v, want the first %d restored", last, list, best)
		}
	}
}

func TestWithoutIdleDependencies(t *testing.T) {
	list := withoutIdleDependencies([]suggest.Suggestion{
		{Module: "kv", Dropped: suggest.Unvisited},
		{Module: "script", Dependency: true, Dropped: suggest.Unvisited},
		{Module: "clock", Dependency: true, Dropped: suggest.Rising},
		{Module: "raft", Dependency: true, Dropped: suggest.Unvisited},
		{Module: "raft", Dependency: true},
	})
	if !slices.Equal(dependenciesOf(list), []string{"raft"}) || countSuggestions(list) != "1 suggestion; set aside 2 more that no run visited" {
		t.Errorf("got %s: %+v", countSuggestions(list), list)
	}
}
