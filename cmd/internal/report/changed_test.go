package report

import (
	"slices"
	"testing"
)

func TestPlacesThatAreNotReachedHaveALineForEachFile(t *testing.T) {
	got := notReached([]string{"log.go:7:2", "log.go:7:30", "raft.go:9:2", "raft.go:10:2", "raft.go:20:5", "raft.go:21:3", "raft.go:21:9", "raft.go:22:3"}, 2000)
	want := []string{
		"log.go:7:2: not reached in 2000 runs",
		"raft.go:9:2: not reached in 2000 runs; other such lines: 10, 20-22",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}
}
