package engines

import (
	"cmp"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Rule says how many similar inputs have to pass before a failure counts as fixed.
type Rule struct {
	Miss  float64 // the tolerated probability of calling it fixed while it is as frequent as before
	Least int     // the fewest inputs, also if the failure was frequent or its rate is unknown; 0 is the engine's own number
}

// The rules of the commands.
var (
	ReplayRule  = Rule{Miss: rules.TestMiss}
	ConfirmRule = Rule{Miss: rules.ConfirmMiss}
	BisectRule  = Rule{Miss: rules.TestMiss, Least: 100} // in another version the failure may be rarer
)

// Runs returns how many similar inputs have to pass, given the rate at which they failed before.
func (r Rule) Runs(before lab.Rate, d *wire.Description) int {
	e := Of(d)
	return max(e.RunsToPass(before, r.Miss), cmp.Or(r.Least, e.Budget().Similar))
}
