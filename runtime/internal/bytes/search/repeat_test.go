//go:build go1.27

package search

import (
	"strconv"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestRepeatClimbs maximizes the length of a queue. One event in 256 adds to it, and all others
// drain it, so extending the best run at random gains one step in as many runs.
func TestRepeatClimbs(t *testing.T) {
	const longest = 1600
	layout := probe.Layout{Header: 1, Record: 2, Kinds: []probe.Kind{{Name: "tick", Weight: 1}}, Lengths: []int{100, longest}}
	for name, sampled := range map[string]func(adds bool) bool{
		"sampled as it grows":      func(adds bool) bool { return adds },
		"sampled as it is drained": func(adds bool) bool { return !adds },
	} {
		t.Run(name, func(t *testing.T) {
			config := wire.Config{Seed: 1, Execs: 2000, MaxLen: 1 << 16, Feedback: []string{"max"}}
			c := conduct(t, t, config, layout, func(_ *testing.T, in []byte) {
				queue := uint64(0)
				for at := layout.Header; at+layout.Record <= len(in); at += layout.Record {
					adds := in[at+1] == 7
					if sampled(adds) {
						probe.MaxUint(depth, 0, queue)
					}
					if queue++; !adds {
						queue = 0
					}
					probe.Step()
				}
			})
			if len(c.Last.Best) != 1 {
				t.Fatalf("best values: %v", c.Last.Best)
			}
			best, err := strconv.Atoi(c.Last.Best[0].Value)
			if err != nil || best < longest/2 {
				t.Errorf("the longest queue is %s, want at least %d", c.Last.Best[0].Value, longest/2)
			}
			if best > 2*longest {
				t.Errorf("the longest queue is %d: repetition has no bound", best)
			}
		})
	}
}

// A slow rise in a long run must not displace a fast one in a short run.
func TestRecordsByLength(t *testing.T) {
	var s records
	for _, step := range []struct {
		value uint64
		event uint32
		want  int
	}{
		{value: 90, event: 3000, want: 4},
		{value: 10, event: 150, want: 0},
		{value: 10, event: 300, want: -1},
		{value: 11, event: 400, want: 1},
		{value: 80, event: 5000, want: -1},
		{value: 95, event: 20, want: 0},
		{value: 99, event: shortestRecord<<(recordLengths-1) + 1, want: -1},
	} {
		k := s.beaten(probe.Touch{Value: step.value, Event: step.event})
		if k != step.want {
			t.Fatalf("%d in event %d beats record %d, want %d", step.value, step.event, k, step.want)
		}
		if k >= 0 {
			s.set(k, record{value: step.value})
		}
	}
	if want := [recordLengths]record{{value: 95}}; s.within != want {
		t.Errorf("records: %v, want %v", s.within, want)
	}
}
