//go:build go1.27

package worker

import (
	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Engine is what one kind of harness gives the worker.
type Engine struct {
	// NewDriver returns the search. Only a worker that searches calls it.
	NewDriver func(*Worker) (Driver, error)

	// If one of these is not nil, it makes the runs in place of the user's function.
	Executor run.Executor
	Nodes    run.Nodes
}

// A Driver chooses the runs of a worker. There are three: the searches of bytes, of nodes and of a cluster.
type Driver interface {
	// Choose returns the next run, or nil if the worker's search is over.
	Choose() *Attempt
	// Ran takes the outcome of that run, once the worker has counted it.
	Ran(o *wire.Outcome)
	// Describe adds what the search has reached to a report.
	Describe(r *wire.Stats)
}

// An Attempt is one run, as both the worker and its driver know it.
type Attempt struct {
	Input   []byte
	Kind    string     // the kind of run, for the account
	Drawn   bool       // the executor or the nodes draw the input during the run
	Causes  []probe.ID // the annotations for which the ancestors of the input were kept
	Resumed int        // the units that the run leaves out, because it goes on from a state

	Imported bool // the input was read and not made
	Checked  bool // a campaign has run the imported input twice
	Again    bool // the input runs a second time
	Failed   bool // its first run has failed when it went on from a state

	// The worker sets these after the run:
	Units  int     // the events or bytes that it has played
	Times  float64 // the number of usual runs that it is worth
	Costly bool    // it did many times the usual work
}

// A Worker is the mode search. It counts the runs that its driver chooses, stores the finds, and reports to
// the campaign.
type Worker struct {
	Config wire.Config
	Layout probe.Layout
	link   *Link
	run    *runner
	driver Driver
	Store  store

	attempt  *Attempt     // the run in hand
	Feedback feedback.Run // what that run has touched

	Counts  wire.Stats // the sums of all runs
	stats   stats
	account accountant
	cover   *coverage
	gains   *gains          // nil if an executor makes the runs
	goals   *funnel.Counter // nil if the search has nothing to answer
	trials  *trial.Planner
	Notes   *feedback.Notes
	usual   usualWork
	reaches []mutantCount // the runs that reach each mutant

	class    func(*wire.Outcome) wire.Class
	unseen   []func(*wire.Outcome) wire.Class // of each known pattern that has matched no failure yet
	keys     map[string]bool                  // the keys of the failures that have been reported
	violated map[string]int                   // the number of states in which each oracle has failed

	made   uint64 // the runs that count towards leakRuns
	failed error
	ended  bool
	leaves bool // the process holds too much memory; another one goes on
}

func newWorker(newDriver func(*Worker) (Driver, error), r *runner, config wire.Config, link *Link, cover *coverage) (w *Worker, err error) {
	w = &Worker{
		Config: config, Layout: probe.Declared(), link: link, run: r, cover: cover,
		stats: stats{memory: newGauge(config.MemLimit), runs: newRunCounter(probe.Items())},
		Notes: feedback.NewNotes(config.Goal), keys: map[string]bool{}, violated: map[string]int{},
	}
	if r.executor == nil {
		w.gains = newGains()
	}
	w.goals = newGoalCounter(config.Goal)
	w.trials = trial.NewPlanner(mutate.NewRNG(config.Seed+uint64(config.Shard)<<32+1, config.Worker, config.Restarts))
	if w.driver, err = newDriver(w); err != nil {
		return nil, err
	}
	if w.class, err = config.Which.Classes(); err != nil {
		return nil, err
	}
	for _, pattern := range config.KnownPatterns {
		class, err := wire.Which{Known: pattern}.Classes()
		if err != nil {
			return nil, err
		}
		w.unseen = append(w.unseen, class)
	}
	if err := w.Store.open(config); err != nil {
		return nil, err
	}
	w.account = newAccountant()
	link.watch()
	return w, nil
}

func (w *Worker) next() ([]byte, bool) {
	a := w.driver.Choose()
	if w.attempt = a; a == nil {
		w.finish()
		return nil, false
	}
	if a.Drawn {
		w.trials.Prepare()
	}
	r := w.run
	r.request.Drawn, r.causes = a.Drawn, a.Causes
	r.adopts = r.nodes != nil && a.Imported
	if r.executor == nil {
		w.account.beginLap(a.Kind)
	}
	if r.nodes != nil || !a.Imported && !a.Again {
		w.made++
	}
	return a.Input, true
}

func (w *Worker) done(_ []byte, o *wire.Outcome) {
	a := w.attempt
	if a.Drawn {
		a.Input = append(a.Input[:0], w.run.outcome.Input...)
		// These get no second run. One that does not lead to its state is dropped where it is used.
		for _, f := range w.run.outcome.Finds {
			w.Save(f.Input, []string{f.For})
		}
	}
	if w.run.executor != nil {
		w.account.book(w.run, a, o)
	}
	w.count(a)
	w.countGoals(o)
	w.classify(o)
	if !a.Again {
		w.reportMutants(o)
		if a.Imported && !a.Costly && o.Ending == wire.OK && w.Config.Worker == 0 {
			w.ReportCovered(a.Input)
		}
	}
	if w.run.executor == nil {
		w.gains.noteRecords(&w.Feedback)
	} else {
		w.adviseExecutor(o)
	}
	w.driver.Ran(o)
	if o.Ending != wire.OK {
		w.fail(o)
	}
	w.tick()
}

// Input returns the input of the run in hand. A drawn run of nodes gets one only here, because few runs need their text.
func (w *Worker) Input() []byte {
	if a := w.attempt; w.run.nodes != nil && a.Drawn && len(a.Input) == 0 {
		a.Input = w.run.nodes.Drawn()
	}
	return w.attempt.Input
}

func (w *Worker) err() error { return w.failed }

// AbortOn ends the search if there is an error.
func (w *Worker) AbortOn(err error) {
	if err != nil {
		w.failed, w.ended = err, true
	}
}

// Over reports whether no run follows an attempt. There is one more to check a failure from a saved state.
func (w *Worker) Over(a *Attempt) bool {
	if w.ended || a.Again && a.Failed {
		return w.ended
	}
	most, now := &w.Config, &w.Counts
	return w.leaves && !a.Again || w.link.stopped() ||
		most.Execs > 0 && now.Execs >= most.Execs || most.Events > 0 && now.Events >= most.Events
}

// count reads the feedback of the run in hand, and counts that run.
func (w *Worker) count(a *Attempt) {
	units := len(a.Input)
	if l := &w.Layout; l.Record > 0 {
		units = (units - min(units, l.Header)) / l.Record
	}
	w.Feedback.Read(w.run.counters)
	if w.run.nodes != nil { // the length of a text says nothing
		units = w.Feedback.Units
	} else if w.Feedback.Units == 0 {
		w.Feedback.At(units) // a harness that never calls Step: a cell needs the whole input
	}
	a.Units = min(units, w.Feedback.Units) - a.Resumed
	a.Times = w.usual.add(probe.Run{}.Work())
	a.Costly = a.Times > 1 || w.run.outcome.Overrun != nil // a harness may set a lower limit
	if a.Costly {
		w.Counts.Costly++
	}
	if more := w.run.outcome.Workloads; more != nil {
		w.Counts.Workloads = w.Counts.Workloads.Plus(more)
	}
	w.Counts.Execs++
	w.Counts.Events += uint64(a.Units)
	w.stats.runs.add(&w.Feedback)
	if w.cover.add(&w.Feedback) {
		w.link.send(&wire.Message{Covered: w.cover.covered(w.Input(), w.Counts.Execs), Spent: w.spent()})
	}
	w.Notes.See(&w.Feedback, w.Counts.Execs)
}

// Save writes an input to the corpus. Reasons names the annotations for which it is kept.
func (w *Worker) Save(input []byte, reasons []string) {
	err := w.Store.add(input)
	if err == nil {
		w.link.send(&wire.Message{Find: &wire.Find{For: reasons, Runs: w.Counts.Execs}})
	}
	w.AbortOn(err)
}

// Outcome returns what the executor or the nodes say of the latest run.
func (w *Worker) Outcome() *run.Outcome { return &w.run.outcome }

// Shared returns the memory in which the input of a run survives a crash of the process.
func (w *Worker) Shared() *wire.Shared { return w.run.shared }

// ReportCovered reports what an entry of the corpus covers, if count has not.
func (w *Worker) ReportCovered(input []byte) {
	if w.cover.shared != nil && len(w.cover.first) == 0 {
		w.link.send(&wire.Message{Covered: w.cover.covered(input, w.Counts.Execs)})
	}
}

// fail reports a failure, the first one of each key. The campaign confirms it. A
// run that went on from a saved state is made again from the beginning: the
// harness may save or load too little.
func (w *Worker) fail(o *wire.Outcome) {
	repeated := w.keys[o.Key]
	switch class := w.class(o); {
	case class != "":
		w.Counts.Known++
		w.endsAside(class, "", o)
		return
	case repeated && !w.Config.Which.Repeats(o.Text):
		return
	case w.tooFine(o):
		w.Notes.Overfine(o.Check)
		w.endsAside(wire.Unexamined, "its check has failed in too many states to tell them apart", o)
		return
	}
	if w.attempt.Resumed > 0 {
		w.attempt.Again, w.attempt.Failed = true, true
		return
	}
	if !repeated {
		w.keys[o.Key] = true
		if o.State != "" {
			w.violated[o.Check]++
		}
		w.Notes.CreditFailure(w.attempt.Causes)
		w.Notes.Reach(&w.Feedback)
	}
	found := w.reported(o)
	w.link.send(&wire.Message{Spent: w.spent(), Failure: &found, Run: w.Counts.Execs})
	w.ended = w.ended || !w.Config.KeepOn
}

// maxStatesOfOracle is how many states an oracle may be violated in, each of them a
// failure; a harness that names more does not group them.
const maxStatesOfOracle = 16

// tooFine reports whether a failure is new, and its oracle has been violated in too many states.
func (w *Worker) tooFine(o *wire.Outcome) bool {
	return o.State != "" && w.violated[o.Check] >= maxStatesOfOracle && !w.keys[o.Key]
}
