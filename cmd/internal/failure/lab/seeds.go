package lab

import (
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

// Seeds is a range of seeds for one purpose. Its value is the first of them.
type Seeds uint64

// The ranges. The seeds that rate a scenario differ from those that have chosen it, or its rate would be too high.
const (
	Verdict Seeds = rules.FirstSeed // decide whether a failure is fixed
	Rating  Seeds = 9               // measure how often a scenario fails, and how often its variants do
	Trial   Seeds = 1001            // compare the candidates of the shrinker
	Report  Seeds = 1 << 20         // do the same as Rating for ijongo explain, which has no rate whose runs it could share
)

// Of returns s with the nth seed of the range, not counting the seed that s has.
func (r Seeds) Of(s *scenario.Scenario, n int) *scenario.Scenario {
	return rules.OtherSeed(s, uint64(r), n)
}

// SeedRate returns with how many of n other seeds a scenario has the failure.
func (l *Lab) SeedRate(s *scenario.Scenario, n int) Rate {
	l.Doing = "measuring the rate"
	return l.Rate(Series(n, func(i int) Variant { return Variant{Scenario: Rating.Of(s, i), unedited: true} })...)
}
