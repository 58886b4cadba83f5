package repro

import (
	"context"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A lottery is a target in which each byte 1 of the input fails with a small chance.
type lottery struct {
	Runner
	random *rand.Rand
}

func (lottery) chance(input []byte) float64 {
	tickets := 0.0
	for _, b := range input {
		tickets += float64(b)
	}
	return 1 - math.Pow(0.95, tickets)
}

func (l lottery) Run(_ context.Context, input []byte, _ bool) (o wire.Outcome, _ error) {
	if l.random.Float64() < l.chance(input) {
		o.Fault = wire.Failed
	}
	return o, nil
}

func TestShrinkingKeepsRate(t *testing.T) {
	for _, tickets := range []int{4, 16, 200} { // the last input seems to fail always
		const seeds = 10
		left := 0.0 // the mean share of the bytes
		for seed := range uint64(seeds) {
			input := make([]byte, 4*tickets)
			for i := range tickets {
				input[4*i] = 1
			}
			target := lottery{random: rand.New(rand.NewPCG(seed, 0))}
			l := lab.New(t.Context(), target, func(o wire.Outcome) bool { return o.Fault != wire.OK })
			got, err := Shrink(t.Context(), Harness{target, new(wire.Description)}, l, input, Goal{Flaky: tickets < 200})
			if err != nil {
				t.Fatal(err)
			}
			before := target.chance(input)
			after := target.chance(got.Input)
			left += float64(len(got.Input)) / float64(len(input)) / seeds
			if after < before/2 {
				t.Errorf("seed %d: from %d bytes with a chance of %.2f to %d with %.2f", seed, len(input), before, len(got.Input), after)
			}
		}
		if left > 0.5 {
			t.Errorf("%d tickets: %.2f of the bytes are left, and only a quarter matter", tickets, left)
		}
	}
}
