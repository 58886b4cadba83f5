//go:build go1.27

package nodes

import (
	"math/rand"
	"slices"

	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// MakesCheck reports whether some random run makes the check that s expects to fail. Env.Answer and its like need no
// declaration, and a fix may keep the scenario itself from calling them. The runs are byte inputs that begin with a
// header, which has the settings of s. Play has to report their checks.
func MakesCheck(play rules.Player, s *scenario.Scenario, layout probe.Layout, header []byte) (bool, error) {
	const events = 400
	random := rand.New(rand.NewSource(1))
	inputs := func(yield func([]byte) bool) {
		for range LeastRuns {
			input := sim.Random(random, layout, events, nil)
			copy(input, header)
			if !yield(input) {
				return
			}
		}
	}
	for o, err := range play(inputs) {
		found := o.Played != nil && slices.ContainsFunc(o.Played.Checks, s.Expects)
		if err != nil || found || o.Ending == wire.Hang {
			return found, err
		}
	}
	return false, nil
}
