//go:build go1.26

package neighbor

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// InTurns returns the first element of each list, then the second of each, and so on. There are often too few runs for
// all neighbors, and this order keeps one kind of them from using up the runs.
func InTurns[E any](lists ...[]E) (all []E) {
	for turn := 0; slices.ContainsFunc(lists, func(list []E) bool { return turn < len(list) }); turn++ {
		for _, list := range lists {
			if turn < len(list) {
				all = append(all, list[turn])
			}
		}
	}
	return all
}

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
	var inputs [][]byte
	for _, n := range neighbors {
		inputs = append(inputs, n.Format())
	}
	for o, err := range play(slices.Values(inputs)) {
		if err != nil || !yield(neighbors[0], o) || o.Ending == wire.Hang {
			return err
		}
		neighbors = neighbors[1:]
	}
	return nil
}
