package shrinker

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// No single edit of the input fails with another seed: the partition has to go, and the kill has to wait for a state.
func TestCrashAlone(t *testing.T) {
	m := &model{visits: election, run: func(s *scenario.Scenario) wire.Outcome {
		others := slices.ContainsFunc(s.Steps, func(step scenario.Step) bool { return !step.IsCrash() })
		for i, step := range s.Steps {
			lucky := rand.New(rand.NewPCG(s.Seed, uint64(i))).IntN(3) == 0
			if step.IsCrash() && (others && s.Seed == 77 || !others && edit.Triggered(step) && lucky) {
				o := outcome("lost")
				for _, played := range s.Steps {
					o.Played.Acted = append(o.Played.Acted, played.At)
				}
				return o
			}
		}
		return outcome("")
	}}
	got := m.shrink(t, parse(found))
	if got.Fails < shrink.RateSeeds/2 || slices.ContainsFunc(got.Steps, func(step scenario.Step) bool { return !step.IsCrash() }) {
		t.Errorf("got\n%s\nwant only kills at a state, which fail with most seeds", got.Format())
	}
}
