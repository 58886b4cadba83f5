//go:build go1.27

package background

import (
	"slices"
	"sync"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

func TestOnlyTheHarnessStartsForANode(t *testing.T) {
	defer Exclude()()
	p := &Place{Pos: "timer"}
	var other sync.WaitGroup
	other.Go(p.Starts)
	other.Wait()
	if draw.TakeStarted() != nil {
		t.Error("a node is blamed for another goroutine")
	}
	if !slices.Contains(Causes(false), p.Pos) {
		t.Error("a goroutine that works beside the runs is not named")
	}
	p.Starts()
	if draw.TakeStarted() != &p.Cause {
		t.Error("a node is not blamed for its own timer")
	}
}

func TestEarlyPlaceIsNamedOnlyIfRunsDiffer(t *testing.T) {
	before := len(Causes(true))
	new(Place).Starts()
	defer Exclude()()
	if n := len(Causes(false)) - before; n != 0 {
		t.Errorf("%d places are named for equal runs, want 0", n)
	}
	if n := len(Causes(true)) - before; n != 1 {
		t.Errorf("%d places are named for differing runs, want 1", n)
	}
}
