//go:build go1.27

// Package driver connects the search of a cluster to the worker. It runs the entries of the corpus that the executor's
// searcher does not adopt. The searcher draws all other inputs while they run.
package driver

import (
	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// A clusterSearch is the [worker.Driver] of a cluster.
type clusterSearch struct {
	*worker.Worker
	searcher run.Searcher
	now      worker.Attempt
	reached  reached
}

// Engine returns what the worker needs to search with an executor.
func Engine(e run.Executor) worker.Engine {
	newDriver := func(w *worker.Worker) (worker.Driver, error) {
		return &clusterSearch{Worker: w, searcher: e.Searcher(), reached: reached{edges: make([]bool, len(probe.Counters()))}}, nil
	}
	return worker.Engine{Executor: e, NewDriver: newDriver}
}

func (s *clusterSearch) Choose() *worker.Attempt {
	s.Counts.Corpus += len(s.Store.Offer(s.searcher.Adopt))
	s.now = worker.Attempt{}
	if s.Over(&s.now) {
		return nil
	}
	s.now.Drawn = !s.Store.Take(&s.now)
	return &s.now
}

func (s *clusterSearch) Ran(o *wire.Outcome) {
	ran := s.Outcome()
	counts.Add(&s.Counts, &wire.Stats{
		Steps: ran.Steps, IdleSteps: ran.Idle, LeftOut: ran.LeftOut, Unsimulated: ran.Unsimulated,
	})
	s.Counts.Corpus += len(ran.Finds)
	if ran.Unstable != "" {
		s.Notes.Unstable(ran.Unstable)
	}
	if s.now.Drawn {
		s.Notes.Charge(float64(1+s.now.Units)*s.now.Times, len(ran.Finds) > 0)
	}
	if o.Ending == wire.OK && !s.now.Costly {
		s.reached.add(&s.Feedback, s.Notes)
	}
}

func (s *clusterSearch) Describe(r *wire.Stats) {
	r.Length = s.Config.Length
	s.reached.describe(r, s.Notes)
	s.searcher.Describe(r)
	r.Mutators = r.Arms // each arm of this search makes its runs in one way
}
