package campaign

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/campaign/death"
	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The campaign gives up if maxEarlyDeaths processes in a row die within their first earlyRuns runs.
const (
	maxEarlyDeaths = 1000
	earlyRuns      = 1000
)

// A worker runs searching processes, one after the other, until its share of the runs is
// done or ctx ends.
type worker struct {
	*search
	index int
	quota uint64     // runs; 0 is no limit
	ran   uint64     // by earlier processes
	spent wire.Spent // by earlier processes
	now   wire.Spent // by this process, as it last reported

	idle  int    // deaths in a row before any run, or on the same input
	early int    // deaths in a row within earlyRuns
	last  []byte // input of the last death

	spilled bool // it has filled /dev/shm
}

func (w *worker) exhausted() bool { return w.quota > 0 && w.ran >= w.quota }

func (w *worker) run(ctx context.Context) error {
	for restarts := 0; ; restarts++ {
		over, err := w.runProcess(ctx, restarts)
		if again, note := process.Spill(err); again && !w.spilled && ctx.Err() == nil {
			if note != "" {
				w.Logf("%s", note)
			}
			w.spilled = true
			w.ran -= min(w.ran, 1) // the last run is made again
			if w.exhausted() {
				return nil
			}
			over, err = w.runProcess(ctx, restarts)
		}
		if over || err != nil || ctx.Err() != nil {
			return err
		}
	}
}

// runProcess runs one process. It returns over if the worker has no more to do.
func (w *worker) runProcess(ctx context.Context, restarts int) (over bool, err error) {
	var says farewell
	end, err := w.Target.Search(ctx, w.wire(restarts), process.Watcher{
		Counters: w.cover.Counters, Halted: w.halted, Hold: w.paused.Load,
		Receive: func(m wire.Message) { w.receive(m, &says) },
	})
	if err != nil {
		return true, err
	}
	w.ran += end.Runs
	w.spent.Events += w.now.Events
	w.spent.CPU += max(end.CPU, w.now.CPU) // a process that is killed has not reaped its snapshots
	w.now = wire.Spent{}
	w.events <- processEnded{w.index, end.Runs, end.Unfinished, end.Stalled}
	switch {
	case says.problem != nil, end.Err != nil:
		return true, cmp.Or(says.problem, end.Err)
	case says.done, end.Stopped:
		return true, nil
	case says.leftFiles:
		return w.exhausted(), nil
	case says.held > 0:
		w.events <- processRenewed{says.held}
		return w.exhausted(), nil
	}
	o, err := end.Outcome()
	if err != nil {
		return true, err
	}
	if end.Runs == 0 {
		return false, w.diedIdle(end)
	}
	if wire.IsDraft(o.Input) {
		if o.Input, err = w.convertDraft(ctx, o.Input); err != nil {
			return true, err
		}
	}
	return w.suspect(o, end.Causes, end.Runs)
}

// A farewell is what the messages of a process say about its end.
type farewell struct {
	done      bool  // it has made its runs, or found a failure
	held      int64 // it ends because it holds so many bytes; a new process goes on
	leftFiles bool  // likewise, because its runs have left many files open
	problem   error // why it cannot go on
}

// convertDraft returns the scenario of a drawn run that has ended its process, even if the search is ending.
func (w *worker) convertDraft(ctx context.Context, draft []byte) ([]byte, error) {
	r := process.NewRunner(w.Target, max(w.Timeout, process.DefaultTimeout))
	defer r.Fresh()
	in, err := engines.Lasting(meter.WithTask(context.WithoutCancel(ctx), wire.TaskConfirm), r.Harness(w.desc), engines.Parse(draft, w.desc))
	return in.Data, err
}

func (w *worker) wire(restarts int) wire.Config {
	c := wire.Config{
		Mode: wire.Search, Corpus: w.Folder.Dir, Queue: w.Folder.QueueName(w.index), Seed: w.Seed, Worker: w.index, Workers: w.Workers,
		Restarts: restarts, Feedback: w.Feedback, Goal: w.Goal, MaxLen: wire.MaxInput, KeepOn: w.goesOn(), Which: w.Which,
		Length: w.Length, AtOnce: w.AtOnce, Steer: w.Steer, Without: w.Without,
		Timeout: w.Timeout,
	}
	c.Which.AllApart = c.Which.AllApart || w.triage.Apart
	c.Which.KnownCauses = w.Known.StillFail()
	c.KnownPatterns = w.KnownPatterns
	c.Profile = cover.ProfileIn(w.Folder.Home())
	c.Edited = w.cover.Edited
	c.Near = w.near
	if c.Near.Only { // the first run of each process is without an edit
		c.Near.Done = w.ran - min(w.ran, uint64(restarts))
	}
	if w.Shards > 0 {
		c.Shard = w.Shard - 1
		c.Shards = w.Shards
	}
	if w.quota > 0 {
		c.Execs = w.quota - w.ran
	}
	return c
}

// receive passes a message of the process on, and notes in end what it says about the end of the process.
func (w *worker) receive(m wire.Message, end *farewell) {
	if m.Spent != nil {
		w.now = *m.Spent
		m.Spent.Events += w.spent.Events
		m.Spent.CPU += w.spent.CPU
	}
	switch {
	case m.InCorpus:
		end.problem = fmt.Errorf("%s (%s)", m.Error, resume(w.Folder.Dir))
	case m.Error != "":
		end.problem = crash.Explain(errors.New(m.Error))
	case m.Failure != nil:
		end.done = end.done || !w.goesOn()
	case m.Stats != nil:
		end.done = end.done || m.Stats.Done
		end.held = m.Stats.Held
		end.leftFiles = m.Stats.LeftFiles
	}
	w.events <- messageReceived{Message: m, worker: w.index, ran: w.ran}
}

// suspect reports the last input of a process that died. The process may also have died
// after that run, because of a goroutine or timer that the run left. The worker waits
// until the suspect is confirmed, so that a campaign can be repeated, unless the campaign
// goes on after failures.
func (w *worker) suspect(o wire.Outcome, causes []probe.ID, runs uint64) (over bool, err error) {
	if err := w.Folder.Bury(w.index, o.Input); err != nil {
		return true, err
	}
	stop := make(chan bool, 1)
	died := triage.Suspect{Outcome: o, FoundIn: w.runNumber(w.index, w.ran), Died: true, Causes: causes, Stop: stop}
	w.events <- processDied{died, w.spent}
	if !w.KeepGoing && <-stop {
		return true, nil
	}
	if w.exhausted() {
		return true, nil
	}
	return false, w.diedRunning(o, runs)
}

// diedRunning returns an error if the target does nothing but die.
func (w *worker) diedRunning(o wire.Outcome, runs uint64) error {
	w.idle++
	if string(w.last) != string(o.Input) || w.last == nil {
		w.idle = 1
	}
	w.last = append([]byte{}, o.Input...)
	w.early++
	if runs > earlyRuns {
		w.early = 0
	}
	if w.idle >= process.MaxIdleDeaths {
		return &process.TargetError{What: fmt.Sprintf("%d processes in a row died of the same input, %s, which does not come from the corpus (is it a seed of f.Add?)",
			w.idle, filepath.Join(w.Folder.SuspectsDir(), corpus.Name(o.Input))), Output: o.Text}
	}
	if w.early >= maxEarlyDeaths {
		return &process.TargetError{What: fmt.Sprintf("%d processes in a row died in one of their first %d runs: fix that first", w.early, earlyRuns), Output: o.Text}
	}
	return nil
}

// diedIdle returns an error if the target dies before it runs anything.
func (w *worker) diedIdle(end *process.Ending) error {
	w.idle++
	w.last = nil
	if w.idle < process.MaxIdleDeaths {
		return nil
	}
	return &process.TargetError{What: fmt.Sprintf("%d processes in a row died before they ran anything (%v)", w.idle, end.State), Output: death.Steady(end.Output)}
}

// resume says what to do when a campaign could not go on.
func resume(dir string) string {
	return "the search has stopped; every entry in " + dir + " is complete: free some space or repair it, and start again to resume"
}

// runNumber returns the number of a run of the worker with an index.
func (c *Config) runNumber(index int, run uint64) repro.RunNumber {
	if c.Workers == 1 {
		return repro.RunNumber{Run: run}
	}
	return repro.RunNumber{Run: run, Worker: index + 1}
}
