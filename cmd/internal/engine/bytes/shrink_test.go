package bytes

import (
	"context"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A lottery is a target in which each byte 1 of the input fails with some chance.
type lottery struct {
	repro.Runner
	random *rand.Rand
	each   float64
}

func (l lottery) chance(input []byte) float64 {
	tickets := 0.0
	for _, b := range input {
		tickets += float64(b)
	}
	return 1 - math.Pow(1-l.each, tickets)
}

func (l lottery) Run(_ context.Context, input []byte, _ bool) (o wire.Outcome, _ error) {
	if l.random.Float64() < l.chance(input) {
		o.Ending = wire.Failed
	}
	return o, nil
}

func TestShrinkingKeepsRate(t *testing.T) {
	for _, c := range []struct {
		size, tickets int
		each          float64
		flaky         bool
		longest       int
	}{
		{size: 400, tickets: 1, each: 0.5, flaky: true, longest: 4},
		{size: 64, tickets: 16, each: 0.05, flaky: true, longest: 63},
		{size: 800, tickets: 200, each: 0.05, longest: 400}, // it seems to fail always
	} {
		input := make([]byte, c.size)
		for i := range c.tickets {
			input[4*i] = 1
		}
		for seed := range uint64(10) {
			target := lottery{random: rand.New(rand.NewPCG(seed, 0)), each: c.each}
			l := lab.New(t.Context(), target, func(o wire.Outcome) bool { return o.Ending != wire.OK })
			got, err := Shrink(t.Context(), repro.Harness{Runner: target, Description: new(wire.Description)}, l, input, shrink.Goal{Flaky: c.flaky})
			if err != nil {
				t.Fatal(err)
			}
			before := target.chance(input)
			after := target.chance(got.Data)
			if after < before/2 || len(got.Data) > c.longest {
				t.Errorf("seed %d: from %d bytes with a chance of %.2f to %d with %.2f", seed, len(input), before, len(got.Data), after)
			}
		}
	}
}
