//go:build go1.27

package refusal

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Vocabulary is what the suspicions of a harness can name.
type Vocabulary struct {
	Whole, Member     string // such as "cluster" and "machine"
	Nodes, Operations []string
	HasWorkloads      bool // these have operations whose names are not known in advance
}

// CheckSuspicions refuses a search that is to answer a suspicion about something that the harness lacks. A place after
// ! that cannot come would forbid nothing, and such a never would always hold.
func (v *Vocabulary) CheckSuspicions(goal string) error {
	for _, s := range (probe.Run{}).Suspicions() {
		if isAsked := s.Goal == goal || goal == "" && !s.Rare && !s.Observe; !isAsked && !s.Never {
			continue
		}
		for _, stage := range s.Stages {
			for _, place := range append([]probe.Stage{stage}, stage.Unless...) {
				if why := v.lacks(&place); why != "" {
					return fmt.Errorf("a suspicion: %s: seq %s: %s: %s", s.Pos, s.Name, place.Text, why)
				}
			}
		}
	}
	return nil
}

// lacks says what a stage names in vain, or returns "".
func (v *Vocabulary) lacks(s *probe.Stage) string {
	switch isRequest := s.Place == probe.PlaceRequest || s.Place == probe.PlaceAnswer; {
	case !slices.ContainsFunc(v.Nodes, s.MayBeOn):
		return fmt.Sprintf("the %s has no such %s (%s)", v.Whole, v.Member, Listed("write one of", ordered.Distinct(v.Nodes)))
	case !isRequest || v.HasWorkloads:
	case len(v.Operations) == 0:
		return fmt.Sprintf("the %s has no operation, move or workload, and so no requests (name an annotation instead)", v.Whole)
	case !slices.ContainsFunc(v.Operations, s.MayBeOf):
		return fmt.Sprintf("the %s has no such operation (%s)", v.Whole, Listed("write one of", ordered.Distinct(v.Operations)))
	}
	return ""
}
