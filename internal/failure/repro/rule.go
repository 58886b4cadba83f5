package repro

import (
	"cmp"
	"iter"
	"math"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A Rate is how many of some runs have failed.
type Rate struct{ Hits, Runs int }

// count returns the rate of the runs that fail.
func count(runs iter.Seq2[wire.Outcome, error], fails func(wire.Outcome) bool) (r Rate, err error) {
	for o, err := range runs {
		if err != nil {
			return Rate{}, err
		}
		r.Runs++
		if fails(o) {
			r.Hits++
		}
	}
	return r, nil
}

func withKey(key string) func(wire.Outcome) bool {
	return func(o wire.Outcome) bool { return o.FailsWith(key) }
}

// Least returns Wilson's lower bound of the probability that a run fails, at a confidence of 95 %.
func (r Rate) Least() float64 {
	if r.Hits == 0 {
		return 0
	}
	const oneSided = 1.645
	least, _ := Wilson(float64(r.Hits)/float64(r.Runs), float64(r.Runs), oneSided)
	return least
}

// Wilson returns the score interval of a share p that n trials have shown, for the quantile z of the
// normal distribution.
func Wilson(p, n, z float64) (low, high float64) {
	middle, half := p+z*z/(2*n), z*math.Sqrt(p*(1-p)/n+z*z/(4*n*n))
	return (middle - half) / (1 + z*z/n), (middle + half) / (1 + z*z/n)
}

// Tries returns how often to repeat a flaky input so that its failure is missed only once in twenty times.
func (r Rate) Tries() int { return Enough(float64(r.Hits)/float64(r.Runs), 0.05) }

// Enough returns the least number of runs that all pass with a probability below miss, if each
// fails with the probability p. For a p of 0 that is math.MaxInt.
func Enough(p, miss float64) int {
	if p <= 0 {
		return math.MaxInt
	}
	return int(math.Log(miss)/math.Log1p(-min(p, 1))) + 1
}

// A Rule says how many similar inputs have to pass before a failure counts as fixed.
type Rule struct {
	Miss  float64 // the tolerated probability of calling it fixed while it is as frequent as before
	Least int     // the fewest inputs, also if the failure was frequent or its rate is unknown; 0 is [Others]
}

// The rules of the commands.
var (
	ReplayRule  = Rule{Miss: 0.01}
	ConfirmRule = Rule{Miss: 0.001}
	BisectRule  = Rule{Miss: 0.01, Least: 100} // in another version the failure may be rarer
)

// Runs returns how many similar inputs have to pass, given the rate at which they failed before. A run of a
// cluster takes a second, so for a cluster the rate raises the number to at most 1/Miss.
func (r Rule) Runs(before Rate, d *wire.Description) int {
	least, n := cmp.Or(r.Least, Others(d)), Enough(before.Least(), r.Miss)
	switch {
	case before.Runs > 0 && d.IsCluster():
		return max(min(n, int(math.Round(1/r.Miss))), least)
	case before.Hits > 0:
		return max(n, least)
	}
	return least
}

// Others returns how many similar inputs are worth running to judge one input.
func Others(d *wire.Description) int {
	if d.IsCluster() {
		return 20
	}
	return 200
}
