package main

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/suggest"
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

func TestDependenciesOf(t *testing.T) {
	list := []suggest.Suggestion{{Module: "example.com/kv"}, {Module: "example.com/k"}, {}, {Module: "example.com/k"}}
	for _, server := range []string{"example.com/kv", "example.com/kv/cmd/server"} {
		if got := dependenciesOf(list, server); !slices.Equal(got, []string{"example.com/k"}) {
			t.Errorf("%s: got %q", server, got)
		}
	}
}
