package campaign

import (
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/afl"
	"github.com/ijongo/ijongo/cmd/internal/campaign/refine"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/plural"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An event is a message to the search from a worker, the observer, the triage or the refiner. Each of these has its
// own goroutine, and sends events instead of changing the state of the search.
type event = any

// A worker sends these events while its process searches.
type (
	// costReported carries a message that says what all processes of the worker have cost, for [Config.Received].
	costReported struct{ message wire.Message }

	// statsReported carries the counts of the worker's current process.
	statsReported struct {
		worker int
		stats  wire.Stats
		afl    *afl.Stats // nil unless the worker is an instance of AFL++
	}

	// inputKept says that an input has entered the corpus.
	inputKept struct {
		worker int
		find   *wire.Find
	}

	// inputCovered says which bins an input covers.
	inputCovered struct {
		worker  int
		covered *wire.Covered
	}

	// coverageGained carries the edges, bins and values that were new in a run.
	coverageGained struct {
		worker int
		gain   *wire.Gain
	}

	// crossesChanged carries the bins of automatic crosses whose counts have grown.
	crossesChanged struct{ crosses []wire.Cross }

	// mutantsReached says which mutants an input reaches.
	mutantsReached struct{ reach *wire.MutantReach }

	// runFailed carries a failing run that its process has survived.
	runFailed struct {
		outcome wire.Outcome
		number  repro.RunNumber
	}

	// runsSetAside counts failing runs that the process does not report as failures.
	runsSetAside struct{ aside wire.Aside }
)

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
		outcome wire.Outcome
		number  repro.RunNumber
		causes  []ijon.ID   // the annotations that have led to the run
		stop    chan<- bool // receives whether the worker is to stop
	}

	// processRenewed says that the process held too much memory, and is replaced.
	processRenewed struct{ heldBytes int64 }

	// instanceRestarted says that afl-fuzz was killed, and is started again.
	instanceRestarted struct{}

	// workerNote is a line for the user.
	workerNote struct{ text string }

	// workerEnded is the last event of a worker.
	workerEnded struct{ err error }
)

// The observer of AFL++ sends these events.
type (
	// inputObserved says that the observer has run one more input.
	inputObserved struct {
		first    *wire.Covered // nil unless the input is the first to hit a bin
		readings []wire.Reading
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
	case costReported:
		s.Received(e.message)
	case statsReported:
		s.receiveStats(e)
	case inputKept:
		s.tally.found(e.worker, e.find)
	case inputCovered:
		s.tally.ran(e.worker, e.covered.Runs)
		s.fail(s.cover.Receive(e.covered, time.Since(s.tally.begin)))
	case coverageGained:
		s.receiveGain(e.worker, e.gain)
	case crossesChanged:
		s.cover.ReceiveCrosses(e.crosses)
	case mutantsReached:
		s.Reached(e.reach)
	case runFailed:
		s.addSuspect(triage.Suspect{Outcome: e.outcome, FoundIn: e.number}, compareByCause)
	case runsSetAside:
		s.notePatterns(e.aside)
		s.examineOrSetAside(e.aside)

	case processEnded:
		s.receiveProcessEnd(e)
	case processDied:
		s.addSuspect(triage.Suspect{Outcome: e.outcome, FoundIn: e.number, Died: true, Causes: e.causes, Stop: e.stop}, compareByKey)
	case processRenewed:
		s.receiveRenewal(e)
	case instanceRestarted:
		s.tally.restarts++
	case workerNote:
		s.Logf("%s", e.text)
	case workerEnded:
		s.receiveWorkerEnd(e)

	case inputObserved:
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

func (s *search) receiveStats(e statsReported) {
	s.cover.Forgot(e.stats.Forgotten)
	skippedAll := e.stats.Done && e.stats.Untested
	if skippedAll && e.worker == 0 { // one warning is enough
		s.Logf("the fuzz function has skipped all %s of a worker (add an input that it accepts with f.Add)", plural.Of(e.stats.Execs, "run"))
	}
	s.tally.receive(e.worker, e.stats)
	s.tally.receiveAFL(e.worker, e.afl)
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
