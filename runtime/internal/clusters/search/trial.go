//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/trial"
)

// trialRun stands for the arm of a trial. The planner of trials has a budget of its own.
const trialRun = "trial"

// A dueTrial is one that has been ordered.
type dueTrial struct {
	base  generate.Base
	order trial.Order
}

// starter returns the function that orders a trial of a base.
func (s *Search) starter(base generate.Base) trial.Base {
	return func(order trial.Order) bool {
		if order.Direct != "" && !generate.CanBeDirect(s.table, order.Direct) {
			return false
		}
		s.trial = &dueTrial{base, order}
		return true
	}
}

// HasTrial reports whether the next run is a trial.
func (s *Search) HasTrial() bool { return s.trial != nil }

func (s *Search) runTrial() (Result, error) {
	t := s.trial
	s.trial = nil
	c, err := s.cluster.Variant(scope.SettingsIn(t.base.Settings()))
	if err != nil {
		return Result{}, err
	}
	s.runs++
	return s.play(trialRun, &request{plan: t.base.Trial(t.order, c)}, func(float64, bool) {})
}
