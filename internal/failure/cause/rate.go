package cause

import (
	"math"

	"github.com/ijongo/ijongo/internal/failure/repro"
)

// ClearlyBelow reports whether a rate is at most a third of another, and Fisher's exact test gives
// so large a difference a probability below 5 %.
func ClearlyBelow(low, high repro.Rate) bool {
	if low.Runs == 0 || high.Hits == 0 || 3*low.Hits*high.Runs > high.Hits*low.Runs {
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

// rates counts the runs of a series that have the studied failure (own), and those that fail in any way
// (any).
type rates struct{ own, any repro.Rate }

// below reports whether the failure is clearly less frequent in t than in high. If pooled is set, other
// failures count towards the significance: one bug often fails several checks, and some of them seldom.
func (t rates) below(high rates, pooled bool) bool {
	return ClearlyBelow(t.own, high.own) ||
		pooled && ClearlyBelow(t.any, high.any) && 3*t.own.Hits*high.own.Runs <= high.own.Hits*t.own.Runs
}
