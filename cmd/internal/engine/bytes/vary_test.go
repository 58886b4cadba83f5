package bytes

import (
	"bytes"
	"context"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A ticker is a target that fails after 20 ticks. An event of kind 0 has 1 to 4 ticks, and one of kind 1 has 20.
type ticker struct{ repro.Runner }

func (ticker) Run(_ context.Context, input []byte, _ bool) (o wire.Outcome, _ error) {
	ticks := 0
	for event := range slices.Chunk(input, 2) {
		ticks += []int{1 + int(event[1]%4), 20}[event[0]%2]
	}
	if ticks >= 20 {
		o.Ending = wire.Failed
	}
	return o, nil
}

// None of 20 single ticks can be removed, but other arguments or another kind need fewer events.
func TestShrinkingVariesEvents(t *testing.T) {
	for weight, want := range map[int]int{-1: 5, 1: 1} {
		d := &wire.Description{Record: 2, Kinds: []probe.Kind{{Name: "tick"}, {Name: "jump", Weight: weight}}}
		l := lab.New(t.Context(), ticker{}, func(o wire.Outcome) bool { return o.Ending != wire.OK })
		got, err := Shrink(t.Context(), repro.Harness{Runner: ticker{}, Description: d}, l, bytes.Repeat([]byte{0, 0}, 20), shrink.Goal{})
		if err != nil || len(got.Data) != 2*want {
			t.Errorf("jump has the weight %d: got %v, %v; want %d events", weight, got.Data, err, want)
		}
	}
}
