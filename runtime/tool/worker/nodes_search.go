//go:build go1.26

package worker

import (
	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A nodesSearch is the driver for a harness of nodes, which draws its own runs. The driver replays the corpus, and
// adds the runs that are the first to reach an edge, a bin, a value or a record.
type nodesSearch struct {
	*worker
	current attempt
	gains   *gains
	learns  bool   // the search has feedback, and so a corpus
	drawn   uint64 // the number of drawn runs so far

	// Some drawn runs are replayed from their text, which shows whether a failure would replay too.
	replaysNext    bool   // the next run replays the latest drawn run
	drawnHash      uint64 // the hash of the latest drawn run
	firstDiffering string // the first scenario whose replay has differed from its drawn run
}

// The kinds of run, beside fromCorpus.
const (
	drawnRun    = "drawn"
	replayedRun = "replayed"
)

func newNodesSearch(w *worker) *nodesSearch {
	config := w.config
	config.Seed += uint64(config.Shard) << 32 // so that shards draw different runs
	if config.Steer == wire.SteerCheck {      // the harness searches as usual, and this driver replays each run that passes
		config.Steer = wire.SteerOn
	}
	w.run.nodes.BeginSearch(config, w.run.shared)
	return &nodesSearch{worker: w, gains: newGains(), learns: config.Steer == wire.SteerOn}
}

// choose returns the next run: a replay that is due, an entry of the corpus, or else a drawn run. It returns nil when
// the search is over.
func (s *nodesSearch) choose() *attempt {
	if s.replaysNext {
		s.current = attempt{kind: replayedRun, input: s.input(), again: true}
	} else {
		s.chooseNew()
	}
	if s.over(&s.current) {
		return nil
	}
	s.run.request.Drawn = s.current.kind == drawnRun
	s.run.adopts = s.current.imported
	s.notes.begin()
	s.account.beginLap(s.current.kind)
	return &s.current
}

// chooseNew sets s.current to the next entry of the corpus that suits the harness, or else to a drawn run.
func (s *nodesSearch) chooseNew() {
	s.current = attempt{}
	for !s.ended && s.store.take(&s.current) {
		why, err := s.run.nodes.LeavesOut(s.current.input)
		s.abortOn(err)
		if why == "" {
			return
		}
		counts.Add(&s.counts.LeftOut, &why)
	}
	s.current = attempt{kind: drawnRun}
}

// ran counts the run that has just ended, saves its input if it has found anything, and decides whether to replay it.
func (s *nodesSearch) ran(o *wire.Outcome) {
	s.gains.noteRecords(&s.feedback)
	found := s.gains.send(s.link, s.cover, s.counts.Execs, nil)
	s.counts.Edges += found[channelEdges]
	s.counts.Values += found[channelSet]
	passed := o.Fault == wire.OK
	inCorpus := s.current.checked
	isNewInput := !inCorpus && !s.current.again
	isFind := passed && s.learns && found.any() && isNewInput
	if isFind {
		s.reportCovered(s.input())
		s.save(s.input(), found, nil)
	}
	staysInCorpus := passed && inCorpus
	if isFind || staysInCorpus {
		s.counts.Corpus++
	}
	s.notes.charge(float64(s.current.units), isFind)
	s.checkReplays(passed)
}

// checkReplays judges the run that has just ended if it is a replay, and decides whether the next run is a replay. The
// 16th, 32nd, 64th, ... drawn run is replayed if it has passed.
func (s *nodesSearch) checkReplays(passed bool) {
	s.replaysNext = false
	switch s.current.kind {
	case replayedRun:
		s.compare(passed)
	case drawnRun:
		s.drawn++
		s.drawnHash = s.run.nodes.Hash()
		isPowerOfTwo := s.drawn&(s.drawn-1) == 0
		isSample := isPowerOfTwo && s.drawn >= firstReplay
		replaysAll := s.config.Steer == wire.SteerCheck
		s.replaysNext = passed && (isSample || replaysAll)
	}
}

// firstReplay is the first drawn run that is replayed. Earlier replays would delay the bugs that nearly any run finds.
const firstReplay = 16

// compare notes whether a replay has repeated its drawn run, which had passed.
func (s *nodesSearch) compare(passed bool) {
	s.counts.Checked++
	if passed && s.run.nodes.Hash() == s.drawnHash {
		s.counts.Equal++
		return
	}
	s.notes.unstable(wire.UnstableSteering)
	if s.firstDiffering == "" {
		s.firstDiffering = string(s.current.input)
	}
}

func (s *nodesSearch) describe(r *wire.Stats) {
	r.Length = s.config.Length
	r.Random = !s.learns
	r.Steering = s.run.nodes.Steering()
	r.Steering.Nodes = s.config.Steer
	r.Steering.Compared = r.Checked
	r.Steering.Differed = r.Checked - r.Equal
	r.Steering.Differs = s.firstDiffering
}

func (s *nodesSearch) crosses() []wire.Cross { return nil }
