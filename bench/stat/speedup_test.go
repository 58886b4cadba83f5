package stat

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// An arm is compared with itself on five other seeds, on 15 bugs of which it misses about half. The
// interval has to include 1 about 19 times in 20, whether the times of finds vary little or much.
// It also has to be narrow enough to rule out a threefold speedup.
func TestAnArmIsNoFasterThanItself_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	const bugs, seeds, limit, trials = 15, 5, 20, 100
	for name, draw := range map[string]func(*rand.Rand) float64{
		"exponential": (*rand.Rand).ExpFloat64,
		"narrow":      func(r *rand.Rand) float64 { return math.Exp(0.4 * r.NormFloat64()) },
		"wide":        func(r *rand.Rand) float64 { return math.Exp(1.5 * r.NormFloat64()) },
	} {
		rng, included, told := rand.New(rand.NewPCG(1, 2)), 0, 0
		for range trials {
			var contests []Contest
			for range bugs {
				usual, found := limit*math.Exp(2*rng.NormFloat64()), false
				var both [2][]Cost
				for i := range 2 * seeds {
					at := usual * draw(rng)
					both[i%2], found = append(both[i%2], Cost{min(at, limit), at > limit}), found || at <= limit
				}
				if found {
					contests = append(contests, Contest{seeds, seeds, [][2][]Cost{both}})
				}
			}
			interval := SpeedupOf(contests, PerFind)
			if interval.Low <= 1 && 1 <= interval.High {
				included++
			}
			if !(interval.Low <= 3 && 3 <= interval.High) {
				told++
			}
		}
		t.Logf("%s times: %d of %d intervals include 1", name, included, trials)
		if included < trials*90/100 || told < trials*90/100 {
			t.Errorf("%s times: of %d intervals %d include 1 and %d exclude 3; want about 95%% each", name, trials, included, told)
		}
	}
}
