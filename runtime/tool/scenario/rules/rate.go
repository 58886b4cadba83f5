//go:build go1.27

package rules

import "math"

// Least returns Wilson's lower bound of the probability that a run fails, if hits of some runs have. The confidence
// is 95 %.
func Least(hits, runs int) float64 {
	if hits == 0 {
		return 0
	}
	const oneSided = 1.645
	least, _ := Wilson(float64(hits)/float64(runs), float64(runs), oneSided)
	return least
}

// Wilson returns the score interval of a share p that n trials have shown, for the quantile z of the
// normal distribution.
func Wilson(p, n, z float64) (low, high float64) {
	middle, half := p+z*z/(2*n), z*math.Sqrt(p*(1-p)/n+z*z/(4*n*n))
	return (middle - half) / (1 + z*z/n), (middle + half) / (1 + z*z/n)
}

// Enough returns the least number of runs that all pass with a probability below miss, if each
// fails with the probability p. For a p of 0 that is math.MaxInt.
func Enough(p, miss float64) int {
	if p <= 0 {
		return math.MaxInt
	}
	return int(math.Log(miss)/math.Log1p(-min(p, 1))) + 1
}

// The tolerated probabilities of calling a failure fixed while it is as frequent as before.
const (
	TestMiss    = 0.01  // for a regression test
	ConfirmMiss = 0.001 // for ijongo confirm
)
