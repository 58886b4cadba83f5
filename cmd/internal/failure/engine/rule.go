package engine

import (
	"cmp"
	"math"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Rule says how many similar inputs have to pass before a failure counts as fixed.
type Rule struct {
	Miss  float64 // the tolerated probability of calling it fixed while it is as frequent as before
	Least int     // the fewest inputs, also if the failure was frequent or its rate is unknown; 0 is [Kind.Others]
}

// The rules of the commands.
var (
	ReplayRule  = Rule{Miss: rules.TestMiss}
	ConfirmRule = Rule{Miss: rules.ConfirmMiss}
	BisectRule  = Rule{Miss: rules.TestMiss, Least: 100} // in another version the failure may be rarer
)

// Runs returns how many similar inputs have to pass, given the rate at which they failed before.
func (r Rule) Runs(before lab.Rate, d *wire.Description) int {
	k := Of(d)
	return max(k.runs(before.Hits, before.Runs, r.Miss), cmp.Or(r.Least, k.Others))
}

// runsOfBytes returns how many runs a rate calls for. A rate of 0 says nothing.
func runsOfBytes(hits, runs int, miss float64) int {
	if hits == 0 {
		return 0
	}
	return rules.Enough(rules.Least(hits, runs), miss)
}

// runsOfCluster is like runsOfBytes, but stops at 1/miss, because each run takes a second.
func runsOfCluster(hits, runs int, miss float64) int {
	if runs == 0 {
		return 0
	}
	return min(rules.Enough(rules.Least(hits, runs), miss), int(math.Round(1/miss)))
}
