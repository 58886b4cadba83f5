//go:build go1.26

package executor

import (
	"cmp"
	"fmt"
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// placesOf returns the names of the states that the stages of a goal's suspicions are at.
func placesOf(goal string) map[string]bool {
	annotations, names := ijon.Annotations(), map[string]bool{}
	for _, s := range (ijon.Run{}).Suspicions() {
		for _, stage := range s.Stages {
			if s.Goal == goal && stage.Place >= 0 {
				a := &annotations[stage.Place]
				names[a.StateName()], names[a.NearName()] = true, true
			}
		}
	}
	return names
}

// A vocabulary is what the suspicions of a cluster can name, with any one setting changed.
type vocabulary struct {
	machines, operations []string
	workloads            bool // these have operations whose names are not known in advance
}

func (v *vocabulary) add(c *spec.Spec) {
	v.machines, v.operations = append(v.machines, c.Roster()...), append(v.operations, c.OperationNames()...)
	v.workloads = v.workloads || c.Workloads
}

func (e *Executor) vocabulary() (*vocabulary, error) {
	v := new(vocabulary)
	v.add(e.Spec)
	for _, s := range e.Settings {
		for _, value := range s.Values {
			variant, err := e.Variants.Draw(scope.SettingsIn(scenario.Choices{{Name: s.Name, Value: value}}))
			if err != nil {
				return nil, err
			}
			v.add(variant)
		}
	}
	v.machines, v.operations = ordered.Distinct(v.machines), ordered.Distinct(v.operations)
	return v, nil
}

// checkSuspicions refuses a search that is to answer a suspicion about something that the cluster lacks. A place after
// ! that cannot come would forbid nothing, and such a never would always hold.
func (e *Executor) checkSuspicions(goal string) (err error) {
	var v *vocabulary
	for _, s := range (ijon.Run{}).Suspicions() {
		if isAsked := s.Goal == goal || goal == "" && !s.Rare && !s.Observe; !isAsked && !s.Never {
			continue
		}
		if v == nil {
			if v, err = e.vocabulary(); err != nil {
				return err
			}
		}
		for _, stage := range s.Stages {
			for _, place := range append([]ijon.Stage{stage}, stage.Unless...) {
				if why := v.lacks(&place); why != "" {
					return fmt.Errorf("a suspicion: %s: seq %s: %s: %s", s.Pos, s.Name, place.Text, why)
				}
			}
		}
	}
	return nil
}

// lacks says what a stage names in vain, or returns "".
func (v *vocabulary) lacks(s *ijon.Stage) string {
	var machine, operation string
	if namesOther(s.Where, ijon.TermNode, v.machines) {
		machine = "the cluster has no such machine (" + refusal.Listed("write one of", v.machines) + ")"
	}
	switch isRequest := s.Place == ijon.PlaceRequest || s.Place == ijon.PlaceAnswer; {
	case !isRequest || v.workloads:
	case len(v.operations) == 0:
		operation = "only moves, operations and workloads make requests, and the cluster has none (name an annotation in the client instead)"
	case namesOther(s.Parts, ijon.TermValue, v.operations):
		operation = "the cluster has no such operation (" + refusal.Listed("write one of", v.operations) + ")"
	}
	return cmp.Or(machine, operation)
}

// namesOther reports whether a condition demands that the node or the first value of a passage is a text that is not
// among some names.
func namesOther(conditions []ijon.Part, operand ijon.TermOp, names []string) bool {
	return slices.ContainsFunc(conditions, func(p ijon.Part) bool {
		isLiteral := p.Op == ijon.TermEqual && p.Args[0].Op == operand && p.Args[0].N == 0 && p.Args[1].Op == ijon.TermConst
		return isLiteral && !slices.ContainsFunc(names, func(name string) bool { return ijon.TextValue(name) == p.Args[1].N })
	})
}
