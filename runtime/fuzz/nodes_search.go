package fuzz

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// A nodesSearch is the driver for a harness of nodes, which draws its own runs. The driver replays the corpus, and
// adds the runs that are the first to reach some code, value or bin.
type nodesSearch struct {
	*worker
	now     attempt
	reached observer
	gains   *gains
}

// drawnRun is the kind of a run that the harness draws.
const drawnRun = "drawn"

func newNodesSearch(w *worker) *nodesSearch {
	w.run.nodes.BeginSearch(w.config)
	return &nodesSearch{worker: w, reached: newObserver(len(w.run.counters), w.notes), gains: newGains()}
}

func (s *nodesSearch) choose() *attempt {
	s.now = attempt{kind: drawnRun}
	if s.over(&s.now) {
		return nil
	}
	s.run.request.Drawn = !s.store.take(&s.now)
	s.notes.begin()
	s.account.beginLap(s.now.kind)
	return &s.now
}

func (s *nodesSearch) ran(o *wire.Outcome) {
	s.gains.noteRecords(&s.feedback)
	if o.Fault == wire.OK {
		s.keepIfNew()
	}
	s.gains.send(s.link, s.cover, s.counts.Execs, nil)
}

func (s *nodesSearch) keepIfNew() {
	code := s.reached.channels[channelEdges].(*edges)
	known := code.hit
	found := s.reached.learn(&s.feedback)
	found[channelEdges] = code.hit - known // nearly every long run has some new count
	switch {
	case s.now.checked:
		s.counts.Corpus++
	case found.any() && s.config.Steer == wire.SteerOn:
		s.counts.Corpus++
		s.save(s.input(), found, nil)
	}
}

func (s *nodesSearch) describe(r *wire.Stats) {
	r.Length = s.config.Length
	s.reached.describe(r)
	r.Steering = s.run.nodes.Steering()
}

func (s *nodesSearch) crosses() []wire.Cross { return nil }
