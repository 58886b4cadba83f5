//go:build go1.26

package worker

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A driver chooses the runs of a worker. There are three: the searches of bytes, of nodes and of a cluster.
type driver interface {
	// choose returns the next run, or nil if the worker's search is over.
	choose() *attempt
	// ran takes the outcome of that run, once the worker has counted it.
	ran(o *wire.Outcome)
	// describe adds what the search has reached to a report.
	describe(r *wire.Stats)
	// crosses returns the crosses that nobody has written.
	crosses() []wire.Cross
}

// An attempt is one run, as both the worker and its driver know it.
type attempt struct {
	input   []byte
	kind    string // the kind of run, for the account
	resumed int    // the units that the run leaves out, because it goes on from a state

	imported bool // the input was read and not made
	checked  bool // a campaign has run the imported input twice
	again    bool // the input runs a second time
	failed   bool // its first run has failed when it went on from a state

	// The worker sets these after the run:
	units  int     // the events or bytes that it has played
	times  float64 // the number of usual runs that it is worth
	costly bool    // it did many times the usual work
}

// A worker is the mode search. It counts the runs that its driver chooses, stores the finds, and reports to
// the campaign.
type worker struct {
	config wire.Config
	layout ijon.Layout
	link   *link
	run    *runner
	driver driver
	store  store

	attempt  *attempt // the run in hand
	feedback feedback // what that run has touched

	counts  wire.Stats // the sums of all runs
	stats   stats
	account accountant
	cover   *coverage
	notes   *notes
	usual   usualWork
	reaches []mutantCount // the runs that reach each mutant

	class    func(*wire.Outcome) wire.Class
	unseen   []func(*wire.Outcome) wire.Class // of each known pattern that has matched no failure yet
	keys     map[string]bool                  // the keys of the failures that have been reported
	violated map[string]int                   // the number of states in which each oracle has failed

	failed error
	ended  bool
	leaves bool // the process holds too much memory; another one goes on
}

func newWorker(r *runner, config wire.Config, link *link, cover *coverage) (w *worker, err error) {
	w = &worker{
		config: config, layout: ijon.Declared(), link: link, run: r, cover: cover,
		stats: stats{memory: newGauge(config.MemLimit), runs: newRunCounter(ijon.Items())},
		notes: newNotes(channels{}, config.Goal), keys: map[string]bool{}, violated: map[string]int{},
	}
	switch {
	case r.executor != nil:
		w.driver = newClusterSearch(w)
	case r.nodes != nil && len(config.Feedback) == 0:
		w.driver = newNodesSearch(w)
	default:
		if w.driver, err = newSearch(w); err != nil {
			return nil, err
		}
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
	if err := w.store.open(config); err != nil {
		return nil, err
	}
	w.account = newAccountant()
	link.watch()
	return w, nil
}

func (w *worker) next() ([]byte, bool) {
	w.attempt = w.driver.choose()
	if w.attempt == nil {
		w.finish()
		return nil, false
	}
	return w.attempt.input, true
}

func (w *worker) done(_ []byte, o *wire.Outcome) {
	a := w.attempt
	if w.run.request.Drawn {
		a.input = append(a.input[:0], w.run.outcome.Input...)
		// These get no second run. One that does not lead to its state is dropped where it is used.
		for _, f := range w.run.outcome.Finds {
			w.save(f.Input, newState, []string{f.For})
		}
	}
	if w.run.executor != nil {
		w.account.book(w.run, a, o)
	}
	w.count(a)
	w.classify(o)
	if !a.again {
		w.reportMutants(o)
		if a.imported && !a.costly && o.Fault == wire.OK && w.config.Worker == 0 {
			w.reportCovered(a.input)
		}
	}
	w.driver.ran(o)
	if o.Fault != wire.OK {
		w.fail(o)
	}
	w.tick()
}

// input returns the input of the run in hand. A drawn run of nodes gets one only here, because few runs need their text.
func (w *worker) input() []byte {
	if a := w.attempt; w.run.nodes != nil && w.run.request.Drawn && len(a.input) == 0 {
		a.input = w.run.nodes.Drawn()
	}
	return w.attempt.input
}

func (w *worker) err() error { return w.failed }

// abortOn ends the search if there is an error.
func (w *worker) abortOn(err error) {
	if err != nil {
		w.failed, w.ended = err, true
	}
}

// over reports whether no run follows an attempt. There is one more to check a failure from a saved state.
func (w *worker) over(a *attempt) bool {
	if w.ended || a.again && a.failed {
		return w.ended
	}
	most, now := &w.config, &w.counts
	return w.leaves && !a.again || w.link.stopped() ||
		most.Execs > 0 && now.Execs >= most.Execs || most.Events > 0 && now.Events >= most.Events
}

// count reads the feedback of the run in hand, and counts that run.
func (w *worker) count(a *attempt) {
	units := len(a.input)
	if l := &w.layout; l.Record > 0 {
		units = (units - least(units, l.Header)) / l.Record
	}
	w.feedback.read(w.run.counters)
	if w.run.nodes != nil { // the length of a text says nothing
		units = w.feedback.units
	} else if w.feedback.units == 0 {
		w.feedback.at(units) // a harness that never calls Step: a cell needs the whole input
	}
	a.units = least(units, w.feedback.units) - a.resumed
	a.times = w.usual.add(ijon.Run{}.Work())
	a.costly = a.times > 1 || w.run.outcome.Overrun != nil // a harness may set a lower limit
	if a.costly {
		w.counts.Costly++
	}
	if more := w.run.outcome.Workloads; more != nil {
		w.counts.Workloads = w.counts.Workloads.Plus(more)
	}
	w.counts.Execs++
	w.counts.Events += uint64(a.units)
	w.stats.runs.add(&w.feedback)
	if w.cover.add(&w.feedback) {
		w.link.send(&wire.Message{Covered: w.cover.covered(w.input(), w.counts.Execs), Spent: w.spent()})
	}
	w.notes.see(&w.feedback, w.counts.Execs)
}

// newState is what is new in a find of a drawn run.
var newState = finds{channelArchive: 1}

// save writes an input to the corpus, and says why.
func (w *worker) save(input []byte, found finds, reasons []string) {
	name, err := w.store.add(input)
	if err == nil {
		w.link.send(&wire.Message{Find: &wire.Find{File: name, Why: found.String(), For: reasons, Runs: w.counts.Execs}})
	}
	w.abortOn(err)
}

// reportCovered reports what an entry of the corpus covers, if count has not.
func (w *worker) reportCovered(input []byte) {
	if w.cover.shared != nil && len(w.cover.first) == 0 {
		w.link.send(&wire.Message{Covered: w.cover.covered(input, w.counts.Execs)})
	}
}

// fail reports a failure, the first one of each key. The campaign confirms it. A
// run that went on from a saved state is made again from the beginning: the
// harness may save or load too little.
func (w *worker) fail(o *wire.Outcome) {
	repeated := w.keys[o.Key]
	switch class := w.class(o); {
	case class != "":
		w.counts.Known++
		w.endsAside(class, "", o)
		return
	case repeated && !w.config.Which.Repeats(o.Text):
		return
	case !repeated && w.tooFine(o):
		w.endsAside(wire.Unexamined, "its check has failed in too many states to tell them apart", o)
		return
	}
	if w.attempt.resumed > 0 {
		w.attempt.again, w.attempt.failed = true, true
		return
	}
	if !repeated {
		w.keys[o.Key] = true
		if o.State != "" {
			w.violated[o.Oracle]++
		}
		w.notes.creditFailure()
		w.notes.reach(&w.feedback)
	}
	found := w.reported(o)
	w.link.send(&wire.Message{Spent: w.spent(), Failure: &found, Run: w.counts.Execs})
	w.ended = w.ended || !w.config.KeepOn
}

// maxWays is how many states an oracle may be violated in, each of them a
// failure; a harness that names more does not group them.
const maxWays = 16

// tooFine reports whether the oracle has been violated in too many states.
func (w *worker) tooFine(o *wire.Outcome) bool {
	if o.State == "" || w.violated[o.Oracle] < maxWays {
		return false
	}
	w.notes.overfine(o.Oracle)
	return true
}
