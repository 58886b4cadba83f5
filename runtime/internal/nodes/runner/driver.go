//go:build go1.27

package runner

import (
	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/tool/wire"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// A nodesSearch is the driver for a harness of nodes, which draws its own runs. The driver replays the corpus, and
// adds the runs that are the first to reach an edge, a bin, a value or a record.
type nodesSearch struct {
	*worker.Worker
	current worker.Attempt
	runner  *Runner
	learns  bool   // the search has feedback, and so a corpus
	drawn   uint64 // the number of drawn runs so far

	// Some drawn runs are replayed from their text, which shows whether a failure would replay too.
	replaysNext    bool   // the next run replays the latest drawn run
	isReplayDue    bool   // the next drawn run with a recovery is replayed
	drawnHash      uint64 // the hash of the latest drawn run
	firstDiffering string // the first scenario whose replay has differed from its drawn run
}

// The kinds of run that the driver makes.
const (
	drawnRun    = "drawn"
	replayedRun = "replayed"
)

// newDriver returns the search of nodes, or that of bytes if the command has named its channels of feedback.
func (r *Runner) newDriver(w *worker.Worker, ofBytes func(*worker.Worker) (worker.Driver, error)) (worker.Driver, error) {
	config := w.Config
	v := refusal.Vocabulary{Whole: "harness", Member: "node", Nodes: course.Names(r.world.Harness.MostNodes), Operations: r.world.Harness.Ops}
	if err := v.CheckSuspicions(config.Goal); err != nil {
		return nil, err
	}
	if len(config.Feedback) > 0 {
		return ofBytes(w)
	}
	config.Seed += uint64(config.Shard) << 32 // so that shards draw different runs
	if config.Steer == wire.SteerCheck {      // the harness searches as usual, and this driver replays each run that passes
		config.Steer = wire.SteerOn
	}
	r.BeginSearch(config, w.Shared())
	return &nodesSearch{Worker: w, runner: r, learns: config.Steer == wire.SteerOn}, nil
}

// Choose returns the next run: a replay that is due, an entry of the corpus, or else a drawn run. It returns nil when
// the search is over.
func (s *nodesSearch) Choose() *worker.Attempt {
	if s.replaysNext {
		s.current = worker.Attempt{Kind: replayedRun, Input: s.Input(), Again: true}
	} else {
		s.chooseNew()
	}
	if s.Over(&s.current) {
		return nil
	}
	return &s.current
}

// chooseNew sets s.current to the next entry of the corpus that suits the harness, or else to a drawn run. A trial comes
// first, since the corpus may be longer than the search.
func (s *nodesSearch) chooseNew() {
	s.current = worker.Attempt{}
	for !s.HasTrial() && s.Store.Take(&s.current) {
		why, err := s.runner.LeavesOut(s.current.Input)
		s.AbortOn(err)
		if why == "" {
			return
		}
		counts.Add(&s.Counts.LeftOut, &why)
	}
	s.current = worker.Attempt{Kind: drawnRun, Drawn: true}
}

// Ran counts the run that has just ended, saves its input if it has found anything, and decides whether to replay it.
func (s *nodesSearch) Ran(o *wire.Outcome) {
	hasGained := s.SendGain()
	passed := o.Ending == wire.OK
	inCorpus := s.current.Checked
	isNewInput := !inCorpus && !s.current.Again
	isTrial := s.current.Drawn && s.runner.trials.latest != nil
	isFind := passed && s.learns && (hasGained || !isTrial && s.runner.search.IsWorthSharing()) && isNewInput
	if isFind {
		s.ReportCovered(s.Input())
		s.Save(s.Input(), nil)
	}
	staysInCorpus := passed && inCorpus
	if isFind || staysInCorpus {
		s.Counts.Corpus++
	}
	s.Notes.Charge(float64(s.current.Units), isFind)
	s.checkReplays(passed)
}

// checkReplays judges the run that has just ended if it is a replay, and decides whether the next run is a replay. The
// 16th, 32nd, 64th, ... drawn run is replayed if it has passed.
func (s *nodesSearch) checkReplays(passed bool) {
	s.replaysNext = false
	switch s.current.Kind {
	case replayedRun:
		s.compare(passed)
	case drawnRun:
		s.drawn++
		s.drawnHash = s.runner.Hash()
		isPowerOfTwo := s.drawn&(s.drawn-1) == 0
		isSample := isPowerOfTwo && s.drawn >= firstReplay
		replaysAll := s.Config.Steer == wire.SteerCheck
		s.isReplayDue = s.isReplayDue || isSample || replaysAll
		if isWhole := s.runner.world.Tally.NoVerdict != environment.MissedGoal; isWhole { // a replay has a recovery
			s.replaysNext, s.isReplayDue = passed && s.isReplayDue, false
		}
	}
}

// firstReplay is the first drawn run that is replayed. Earlier replays would delay the bugs that nearly any run finds.
const firstReplay = 16

// compare notes whether a replay has repeated its drawn run, which had passed.
func (s *nodesSearch) compare(passed bool) {
	s.Counts.Checked++
	if passed && s.runner.Hash() == s.drawnHash {
		s.Counts.Equal++
		return
	}
	s.Notes.Unstable(wire.UnstableSteering)
	if s.firstDiffering == "" {
		s.firstDiffering = string(s.current.Input)
	}
}

func (s *nodesSearch) Describe(r *wire.Stats) {
	r.Length = s.Config.Length
	r.Random = !s.learns
	r.Steering = s.runner.Steering()
	r.Steering.Nodes = s.Config.Steer
	r.Steering.Compared = r.Checked
	r.Steering.Differed = r.Checked - r.Equal
	r.Steering.Differs = s.firstDiffering
}
