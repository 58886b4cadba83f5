package lab

import (
	"math"

	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

// A Rate is how many of some runs have failed.
type Rate struct{ Hits, Runs int }

// Add counts a run.
func (r *Rate) Add(failed bool) {
	r.Runs++
	if failed {
		r.Hits++
	}
}

// Least returns Wilson's lower bound of the probability that a run fails, at a confidence of 95 %.
func (r Rate) Least() float64 { return rules.Least(r.Hits, r.Runs) }

// Tries returns how often to repeat an input so that its failure is missed only once in a thousand times.
// That is once if it has failed in all runs, or in none.
func (r Rate) Tries() int {
	if r.Hits == r.Runs || r.Hits == 0 {
		return 1
	}
	return rules.Enough(r.Least(), 0.001)
}

// AtMost reports whether r is at most the nth part of another rate. For example, 2 of 20 is at most a third of 6 of 10.
func (r Rate) AtMost(n int, other Rate) bool { return n*r.Hits*other.Runs <= other.Hits*r.Runs }

// Keeps reports whether the runs so far fail as often as those of a baseline, and whether they are enough
// to tell. It is Wald's sequential test against three quarters of the baseline's rate. A shrinker tries
// many candidates, so the test accepts the lower rate only once in a thousand times.
func (r Rate) Keeps(baseline Rate) (keeps, decided bool) {
	const (
		wronglyKept    = 0.001
		wronglyRefused = 0.1
		mostRuns       = 1000
	)
	high := float64(baseline.Hits) / float64(baseline.Runs+1) // below 1, so that a pass is not impossible
	low := high * 3 / 4
	evidence := float64(r.Hits)*math.Log(high/low) + float64(r.Runs-r.Hits)*math.Log((1-high)/(1-low))
	decided = evidence >= -math.Log(wronglyKept) || evidence <= math.Log(wronglyRefused) || r.Runs >= mostRuns
	return evidence > 0, decided
}

// ClearlyBelow reports whether a rate is at most a third of another, and Fisher's exact test gives
// so large a difference a probability below 5 %.
func ClearlyBelow(low, high Rate) bool {
	if low.Runs == 0 || high.Hits == 0 || !low.AtMost(3, high) {
		return false
	}
	hits, p := low.Hits+high.Hits, 0.0
	for k := max(0, hits-high.Runs); k <= low.Hits; k++ {
		p += math.Exp(logChoose(low.Runs, k) + logChoose(high.Runs, hits-k) - logChoose(low.Runs+high.Runs, hits))
	}
	return p < 0.049 // 3 of 3 against 0 of 3 gives 0.05, which rounding must not let pass
}

// logChoose returns the logarithm of a binomial coefficient.
func logChoose(n, k int) float64 { return logFactorial(n) - logFactorial(k) - logFactorial(n-k) }

func logFactorial(n int) float64 {
	l, _ := math.Lgamma(float64(n + 1))
	return l
}
