package campaign

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestEach: outcomes come in the order of the inputs, also when a later one is there first.
func TestEach(t *testing.T) {
	r := runner(t, "takes its time")
	letters := func(yield func([]byte) bool) {
		for _, c := range "akbzcydx" {
			if !yield([]byte{byte(c)}) {
				return
			}
		}
	}
	for _, want := range []string{"akbzcydx", "akb", ""} { // the last two end early
		got := ""
		for o, err := range r.Each(context.Background(), letters, false) {
			if err != nil {
				t.Fatal(err)
			}
			if len(got) == len(want) {
				break
			}
			got += o.Text
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	for _, err := range r.Each(ctx, letters, false) {
		if err == nil {
			t.Error("there was a run after the end")
		}
	}
}

// The bytes of a cluster whose run tells no scenario shrink like any others.
func TestMinimizeBytes(t *testing.T) {
	r := runner(t, "fails")
	f := &Failure{Key: "Leader completeness!", Fault: wire.Violated, Hits: 1, Runs: 1, Input: []byte(strings.Repeat("a", 30) + "X" + strings.Repeat("b", 50))}
	for _, cluster := range []bool{false, true} {
		var sizes []int
		d := &wire.Description{Layout: wire.Layout{Record: 1, Scenarios: cluster}}
		smaller, err := Minimize(context.Background(), r, f, d, nil, func(size int) { sizes = append(sizes, size) })
		if err != nil || string(smaller) != "X" {
			t.Errorf("cluster %v: %q, %v", cluster, smaller, err)
		}
		if !slices.IsSortedFunc(sizes, func(a, b int) int { return b - a }) || len(sizes) == 0 {
			t.Errorf("cluster %v: sizes %v", cluster, sizes)
		}
	}
}
