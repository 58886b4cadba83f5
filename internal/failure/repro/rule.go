package repro

import (
	"cmp"
	"iter"
	"math"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// count returns the rate of the runs that fail.
func count(runs iter.Seq2[wire.Outcome, error], fails func(wire.Outcome) bool) (r lab.Rate, err error) {
	for o, err := range runs {
		if err != nil {
			return lab.Rate{}, err
		}
		r.Add(fails(o))
	}
	return r, nil
}

func withKey(key string) func(wire.Outcome) bool {
	return func(o wire.Outcome) bool { return o.FailsWith(key) }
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
// cluster takes a second, so for a cluster the rate raises the number to at most 1/Miss. Nodes get ten times that,
// and as many runs again, in which the judge varies their waits.
func (r Rule) Runs(before lab.Rate, d *wire.Description) int {
	least, n := cmp.Or(r.Least, Others(d)), lab.Enough(before.Least(), r.Miss)
	switch {
	case before.Runs > 0 && d.IsCluster():
		return max(min(n, int(math.Round(1/r.Miss))), least)
	case before.Runs > 0 && d.IsNodes():
		return max(2*min(n, int(math.Round(10/r.Miss))), least)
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
