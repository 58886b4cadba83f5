//go:build go1.27

package neighbor

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Set holds scenarios by their text.
type Set map[string]bool

// Add adds a scenario, and reports whether it is new.
func (set Set) Add(s *scenario.Scenario) bool {
	text := string(s.Format())
	isNew := !set[text]
	set[text] = true
	return isNew
}

// Play runs neighbors, and calls yield with each outcome until yield returns false. It also stops after a hang,
// because each further run might cost the whole timeout.
func Play[N interface{ Format() []byte }](play rules.Player, neighbors []N, yield func(N, wire.Outcome) bool) error {
	inputs := ordered.Map(neighbors, N.Format)
	for o, err := range play(slices.Values(inputs)) {
		if err != nil || !yield(neighbors[0], o) || o.Ending == wire.Hang {
			return err
		}
		neighbors = neighbors[1:]
	}
	return nil
}
