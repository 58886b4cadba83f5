package visit

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestOnlyFaultsAreMovedToStates(t *testing.T) {
	l := NewLog(&wire.Played{Machines: []string{"a"}, Records: []wire.Record{
		{At: time.Second, Kind: wire.Visited, Machine: "a", Name: "compacts"},
		{At: time.Second + time.Millisecond, Kind: wire.Acted},
	}})
	for verb, want := range map[scenario.Verb]int{scenario.Kill: 1, scenario.View: 0} {
		step := scenario.Step{Verb: verb, Target: scenario.Machines("a")}
		if got := len(l.Anchors(step, 0)); got != want {
			t.Errorf("%v has %d anchors, want %d", verb, got, want)
		}
	}
}
