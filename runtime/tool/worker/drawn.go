//go:build go1.26

package worker

import (
	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A clusterSearch is the driver for a cluster. It runs the entries of the corpus that the executor's searcher
// does not adopt. The searcher draws all other inputs while they run.
type clusterSearch struct {
	*worker
	searcher run.Searcher
	now      attempt
	reached  observer // the edges and values, for reports
}

func newClusterSearch(w *worker) *clusterSearch {
	return &clusterSearch{worker: w, searcher: w.run.executor.Searcher(), reached: newObserver(len(w.run.counters), w.notes)}
}

func (s *clusterSearch) choose() *attempt {
	s.counts.Corpus += len(s.store.offer(s.searcher.Adopt))
	s.now = attempt{}
	if s.over(&s.now) {
		return nil
	}
	s.run.request.Drawn = !s.store.take(&s.now)
	return &s.now
}

func (s *clusterSearch) ran(o *wire.Outcome) {
	request, ran := &s.run.request, &s.run.outcome
	counts.Add(&s.counts, &wire.Stats{
		Steps: ran.Steps, IdleSteps: ran.Idle, Excused: ran.Excused, LeftOut: ran.LeftOut, Unsimulated: ran.Unsimulated,
	})
	s.counts.Corpus += len(ran.Finds)
	if ran.Unstable != "" {
		s.notes.unstable(ran.Unstable)
	}
	if request.Drawn {
		s.notes.begin()
		s.notes.charge(float64(1+s.now.units)*s.now.times, len(ran.Finds) > 0)
	}
	if o.Fault == wire.OK && !s.now.costly {
		s.reached.learn(&s.feedback)
	}

	// The executor's limit of cost depends on these two.
	request.Usual = s.usual.mean
	if o.Fault == wire.Violated && s.class(o) == "" && s.config.Which.Settles(o.Text) {
		counts.Add(&request.Reported, &[]string{o.Oracle})
	}
}

func (s *clusterSearch) describe(r *wire.Stats) {
	r.Length = s.config.Length
	s.reached.describe(r)
	s.searcher.Describe(r)
	r.Mutators = r.Arms // each arm of this search is one mutator
}

func (s *clusterSearch) crosses() []wire.Cross { return s.searcher.Crosses() }
