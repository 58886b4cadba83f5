//go:build go1.27

package neighbor

import (
	"iter"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestPlayStopsAfterAHang(t *testing.T) {
	play := func(iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error] {
		return func(yield func(wire.Outcome, error) bool) {
			_ = yield(wire.Outcome{}, nil) && yield(wire.Outcome{Ending: wire.Hang}, nil) && yield(wire.Outcome{}, nil)
		}
	}
	var seeds []uint64
	err := Play(play, []*scenario.Scenario{{Seed: 1}, {Seed: 2}, {Seed: 3}}, func(s *scenario.Scenario, _ wire.Outcome) bool {
		seeds = append(seeds, s.Seed)
		return true
	})
	if want := []uint64{1, 2}; err != nil || !slices.Equal(seeds, want) {
		t.Errorf("got the seeds %v and the error %v, want %v", seeds, err, want)
	}
}
