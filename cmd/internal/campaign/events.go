package campaign

import (
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/afl"
	"github.com/ijongo/ijongo/cmd/internal/campaign/refine"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/internal/base/counts"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An event is a message to the search from a worker, the observer, the triage or the refiner. Each of these has its
// own goroutine, and sends events instead of changing the state of the search.
type event = any

// messageReceived carries a message of a worker's process. Its Spent is the sum over all processes of the worker.
type messageReceived struct {
	wire.Message
	worker int
	ran    uint64     // the runs of the worker's earlier processes
	afl    *afl.Stats // nil unless the worker is an instance of AFL++
}

// A worker sends these events when its process has ended.
type (
	// processEnded is sent for every process, before any event that says why it has ended.
	processEnded struct {
		worker     int
		runs       uint64
		unfinished bool // the search has ended during the last run
		stalled    bool // that run had stopped making progress, and there is no timeout to judge it by
	}

	// processDied carries the run in which the process has crashed or hung.
	processDied struct {
		triage.Suspect
		spent wire.Spent // by all processes of the worker
	}

	// processRenewed says that the process held too much memory, and is replaced.
	processRenewed struct{ heldBytes int64 }

	// instanceRestarted says that afl-fuzz was killed, and is started again.
	instanceRestarted struct{}

	// workerEnded is the last event of a worker.
	workerEnded struct{ err error }
)

// The observer of AFL++ sends these events.
type (
	// inputObserved says that the observer has run one more input.
	inputObserved struct {
		first    *wire.Covered // nil unless the input is the first to hit a bin
		readings []wire.Reading
		outcome  wire.Outcome
	}

	// observerEnded is the last event of the observer.
	observerEnded struct{ err error }
)

// suspectDecided carries a suspect back from the triage, with its failure or the reason why it has none.
type suspectDecided struct{ triage.Suspect }

// jobEnded says that the refiner is ready for its next job. Package refine has its other events.
type jobEnded struct{ err error }

// receive applies an event to the state of the search.
func (s *search) receive(e event) {
	switch e := e.(type) {
	case messageReceived:
		s.receiveMessage(e)
	case processEnded:
		s.receiveProcessEnd(e)
	case processDied:
		s.Received(wire.Message{Failure: &e.Outcome, Spent: &e.spent})
		s.countForGoals(e.Outcome)
		s.addSuspect(e.Suspect, compareByKey)
	case processRenewed:
		s.receiveRenewal(e)
	case instanceRestarted:
		s.tally.restarts++
	case workerEnded:
		s.receiveWorkerEnd(e)

	case inputObserved:
		s.countForGoals(e.outcome)
		s.fail(s.cover.Observed(e.first, e.readings, time.Since(s.tally.begin)))
	case observerEnded:
		s.watching = false
		s.fail(e.err)

	case suspectDecided:
		s.confirmed(e.Suspect)
	case refine.Found:
		s.seen[e.Failure.Key] = true
		s.addFailure(e.Failure)
	case refine.Minimized:
		s.replace(e.Failure)
		s.Minimized(e.Failure)
	case refine.Updated:
		s.replace(e.Failure)
		s.Updated(e.Failure)
	case refine.Examined:
		s.receiveExamined(e)
	case jobEnded:
		s.jobs.refining = false
		s.fail(refine.UnlessCanceled(e.err))
	}
}

func (s *search) receiveMessage(m messageReceived) {
	if m.Spent != nil {
		s.Received(m.Message)
	}
	switch {
	case m.Failure != nil:
		s.addSuspect(triage.Suspect{Outcome: *m.Failure, FoundIn: s.runNumber(m.worker, m.ran+m.Run)}, compareByCause)
	case m.Stats != nil:
		s.receiveStats(m.worker, m.Stats)
		s.tally.receiveAFL(m.worker, m.afl)
	case m.Find != nil:
		s.tally.found(m.worker, m.Find)
	case m.Covered != nil:
		s.tally.ran(m.worker, m.Covered.Runs)
		s.fail(s.cover.Receive(m.Covered, time.Since(s.tally.begin)))
	case m.Gain != nil:
		s.receiveGain(m.worker, m.Gain)
	case m.Crosses != nil:
		s.cover.ReceiveCrosses(*m.Crosses)
	case m.Funnels != nil:
		m.Funnels.RestoreRepeatedRuns()
		counts.Add(&s.goals.counts, m.Funnels)
	case m.Reach != nil:
		s.Reached(m.Reach)
	case m.Aside != nil:
		s.notePatterns(*m.Aside)
		s.examineOrSetAside(*m.Aside)
	}
}

func (s *search) receiveStats(worker int, stats *wire.Stats) {
	s.cover.Forgot(stats.Forgotten)
	skippedAll := stats.Done && stats.Untested
	if skippedAll && worker == 0 { // one warning is enough
		s.Logf("the fuzz function has skipped all %s of a worker (add an input that it accepts with f.Add)", plural.Of(stats.Execs, "run"))
	}
	s.tally.receive(worker, *stats)
}

func (s *search) receiveProcessEnd(e processEnded) {
	s.tally.ended(e.worker, e.runs)
	s.cover.Ended(e.worker)
	if e.unfinished {
		s.tally.past.Count(verdict.Untold, false)
	}
	s.stalled = s.stalled || e.stalled
}

func (s *search) receiveRenewal(e processRenewed) {
	s.tally.renewed++
	if s.tally.renewed == 1 {
		s.Logf("a worker holds %d MB between runs, more than half of the limit, and is restarted: it keeps memory from run to run", e.heldBytes>>20)
	}
}

func (s *search) receiveWorkerEnd(e workerEnded) {
	s.tally.alive--
	if s.tally.alive == 0 {
		close(s.idle)
	}
	s.fail(e.err)
	s.fail(s.addPending()) // the last instance of AFL++ may have left crashes
}

func (s *search) receiveExamined(e refine.Examined) {
	if e.Ascribed != nil {
		s.jobs.ascribe(*e.Ascribed)
	}
	if e.Aside != nil {
		s.setAside(*e.Aside)
	}
	if e.HasPassed { // addSuspect has counted it as unfinished
		s.tally.past.Silent--
		s.tally.past.Unfinished--
	}
}

func (s *search) receiveGain(worker int, g *wire.Gain) {
	s.tally.ran(worker, g.Runs)
	// The annotations that have led to this run get credit in the report of -why, but only for new bins and edges.
	// If new values counted, every //ijon:set would seem useful for its own values.
	if s.cover.ReceiveGain(g, s.tally.runs(), time.Since(s.tally.begin)) {
		s.tally.credit(advice.Credit(s.desc, g.Causes, wire.Yield{Gained: 1}))
	}
	for _, r := range g.Readings {
		s.tally.noteRecord(&r)
	}
}
