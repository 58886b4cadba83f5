package campaign

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/cover"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The campaign gives up after so many deaths of processes in a row.
const (
	maxIdleDeaths  = 3    // before any run, or on the same input
	maxEarlyDeaths = 1000 // within earlyRuns
	earlyRuns      = 1000
)

// A worker runs searching processes, one after the other, until its share of the runs is
// done or ctx ends.
type worker struct {
	*search
	index int
	quota quota
	ran   uint64     // by earlier processes
	spent wire.Spent // by earlier processes
	now   wire.Spent // by this process, as it last reported

	idle  int    // deaths in a row before any run, or on the same input
	early int    // deaths in a row within earlyRuns
	last  []byte // input of the last death

	spilled bool // it has filled /dev/shm
}

// A quota is the number of runs and events of a worker; 0 is no limit.
type quota struct{ runs, events uint64 }

func (w *worker) exhausted() bool {
	return w.quota.runs > 0 && w.ran >= w.quota.runs || w.quota.events > 0 && w.spent.Events >= w.quota.events
}

// An ending says how a process of a worker ended.
type ending struct {
	done    bool  // it reported that it was done
	stopped bool  // the campaign ended it
	held    int64 // it ended because it held so many bytes; a new one goes on

	leftFiles bool  // likewise, because its runs have left many files open
	hung      bool  // it was killed because a run exceeded the timeout
	stalled   bool  // when it was stopped, its run made no progress
	problem   error // why it cannot go on
}

func (w *worker) run(ctx context.Context) error {
	for restarts := 0; ; restarts++ {
		over, err := w.process(ctx, restarts)
		if again, note := spill(err); again && !w.spilled && ctx.Err() == nil {
			if note != "" {
				w.events <- workerNote{note}
			}
			w.spilled = true
			w.ran -= min(w.ran, 1) // the last run is made again
			if w.exhausted() {
				return nil
			}
			over, err = w.process(ctx, restarts)
		}
		if over || err != nil || ctx.Err() != nil {
			return err
		}
	}
}

// process runs one process. It returns over if the worker has no more to do.
func (w *worker) process(ctx context.Context, restarts int) (over bool, err error) {
	p, err := w.Target.launch(w.wire(restarts), w.cover.file)
	if err != nil {
		return true, err
	}
	end := w.watch(ctx, p)
	runs := p.shared.Execs()
	unfinished := end.stopped && p.shared.Running()
	input, inputErr := p.shared.Input()
	causes, causesErr := p.shared.Causes()
	err = errors.Join(p.unreadable, inputErr, causesErr, p.release())
	w.ran += runs
	w.spent.Events += w.now.Events
	// A process that is killed has not reaped its snapshots.
	w.spent.CPU += max(p.cmd.ProcessState.UserTime()+p.cmd.ProcessState.SystemTime(), w.now.CPU)
	w.now = wire.Spent{}
	w.events <- processEnded{w.index, runs, unfinished, unfinished && end.stalled}
	switch {
	case end.problem != nil:
		return true, end.problem
	case err != nil:
		return true, err
	case end.done, end.stopped:
		return true, nil
	case end.leftFiles:
		return w.exhausted(), nil
	case end.held > 0:
		w.events <- processRenewed{end.held}
		return w.exhausted(), nil
	}
	if err := p.ownFault(); err != nil {
		return true, err
	}
	if runs == 0 {
		return false, w.diedIdle(p)
	}
	if wire.IsDraft(input) {
		if input, err = w.convertDraft(ctx, input); err != nil {
			return true, err
		}
	}
	return w.suspect(w.outcome(p, end, input), causes, runs)
}

// convertDraft returns the scenario of a drawn run that has ended its process, even if the search is ending.
func (w *worker) convertDraft(ctx context.Context, draft []byte) ([]byte, error) {
	r := NewRunner(w.Target, max(w.Timeout, DefaultTimeout))
	defer r.Fresh()
	in, err := engine.Lasting(forTask(context.WithoutCancel(ctx), wire.TaskConfirm), r.harness(w.desc), engine.Parse(draft, w.desc))
	return in.Data, err
}

func (w *worker) wire(restarts int) wire.Config {
	c := wire.Config{
		Mode: wire.Search, Corpus: w.Folder.Dir, Queue: w.Folder.writer(w.index), Seed: w.Seed, Worker: w.index, Workers: w.Workers,
		Restarts: restarts, Feedback: w.Feedback, Goal: w.Goal, MaxLen: wire.MaxInput, KeepOn: w.goesOn(), Which: w.Which,
		Cover: w.cover.size(), Length: w.Length, AtOnce: w.AtOnce, NoSnapshots: w.NoSnapshots, Steer: w.Steer, Without: w.Without,
		Timeout: w.Timeout,
	}
	c.Which.AllApart = c.Which.AllApart || w.triage.apart
	c.Which.KnownCauses = w.pastKnown()
	c.KnownPatterns = w.KnownPatterns
	c.Profile = cover.ProfileIn(w.Folder.home())
	c.Edited = w.cover.edited
	c.Near = w.near
	if c.Near.Only { // the first run of each process is without an edit
		c.Near.Done = w.ran - min(w.ran, uint64(restarts))
	}
	if w.Shards > 0 {
		c.Shard = w.Shard - 1
		c.Shards = w.Shards
	}
	if w.quota.runs > 0 {
		c.Execs = w.quota.runs - w.ran
	}
	if w.quota.events > 0 {
		c.Events = w.quota.events - w.spent.Events
	}
	return c
}

// watch passes on the messages of the process until it has ended.
func (w *worker) watch(ctx context.Context, p *process) (end ending) {
	slow := newStall(w.Timeout, p.cmd.Process.Pid)
	tick := time.Tick(slow.period())
	stop := ctx.Done()
	var overdue <-chan time.Time // when the process has had its time to stop
	var progressAtStop uint64
	for {
		p.shared.Hold(w.held.Load())
		select {
		case m, ok := <-p.messages:
			if !ok {
				<-p.ended
				return end
			}
			w.receive(m, &end)
		case <-tick:
			if slow.tick(p.shared) {
				end.hung, end.stopped = true, false
				p.dump()
				return end
			}
		case <-stop:
			stop, overdue = nil, time.After(grace)
			progressAtStop = progressOf(p.shared)
			end.stopped = true
			p.stop()
		case <-overdue:
			end.stalled = p.shared.Running() && progressOf(p.shared) == progressAtStop && w.halted.Err() == nil
			if end.stalled && w.Timeout > 0 { // the time of the search is over, and only the timeout can tell whether this is a hang
				overdue = time.After(slow.period())
			} else {
				p.abandon()
			}
		}
	}
}

// receive turns a message of the process into events, and notes in end what it says about the end of the process.
func (w *worker) receive(m wire.Message, end *ending) {
	if m.Spent != nil {
		w.now = *m.Spent
		m.Spent.Events += w.spent.Events
		m.Spent.CPU += w.spent.CPU
		w.events <- costReported{m}
	}
	switch {
	case m.InCorpus:
		end.problem = fmt.Errorf("%s (%s)", m.Error, resume(w.Folder.Dir))
	case m.Error != "":
		end.problem = crash.Explain(errors.New(m.Error))
	case m.Failure != nil:
		end.done = end.done || !w.goesOn()
		w.events <- runFailed{*m.Failure, w.number(m.Run)}
	case m.Stats != nil:
		end.done = end.done || m.Stats.Done
		end.held = m.Stats.Held
		end.leftFiles = m.Stats.LeftFiles
		w.events <- statsReported{worker: w.index, stats: *m.Stats}
	case m.Find != nil:
		w.events <- inputKept{w.index, m.Find}
	case m.Covered != nil:
		w.events <- inputCovered{w.index, m.Covered}
	case m.Gain != nil:
		w.events <- coverageGained{w.index, m.Gain}
	case m.Crosses != nil:
		w.events <- crossesChanged{*m.Crosses}
	case m.Reach != nil:
		w.events <- mutantsReached{m.Reach}
	case m.Aside != nil:
		w.events <- runsSetAside{*m.Aside}
	}
}

// number returns the number of the nth run of the current process. An older runtime reports n as 0.
func (w *worker) number(n uint64) repro.RunNumber {
	if n == 0 {
		return repro.RunNumber{}
	}
	return w.runNumber(w.index, w.ran+n)
}

// outcome returns the outcome of the run in which the process died.
func (w *worker) outcome(p *process, end ending, input []byte) wire.Outcome {
	o := hung(w.Timeout, p.output.String())
	if !end.hung {
		o = died(p.cmd.ProcessState, p.output.String())
	}
	o.Input = input
	return o
}

// suspect reports the last input of a process that died. The process may also have died
// after that run, because of a goroutine or timer that the run left. The worker waits
// until the suspect is confirmed, so that a campaign can be repeated, unless the campaign
// goes on after failures.
func (w *worker) suspect(o wire.Outcome, causes []ijon.ID, runs uint64) (over bool, err error) {
	if err := w.Folder.setAside(w.index, o.Input); err != nil {
		return true, err
	}
	stop := make(chan bool, 1)
	spent := w.spent
	w.events <- costReported{wire.Message{Failure: &o, Spent: &spent}}
	w.events <- processDied{o, w.runNumber(w.index, w.ran), causes, stop}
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
	if w.idle >= maxIdleDeaths {
		return &TargetError{fmt.Sprintf("%d processes in a row died of the same input, %s, which does not come from the corpus (is it a seed of f.Add?)",
			w.idle, filepath.Join(w.Folder.suspects(), corpus.Name(o.Input))), o.Text}
	}
	if w.early >= maxEarlyDeaths {
		return &TargetError{fmt.Sprintf("%d processes in a row died in one of their first %d runs: fix that first", w.early, earlyRuns), o.Text}
	}
	return nil
}

// diedIdle returns an error if the target dies before it runs anything.
func (w *worker) diedIdle(p *process) error {
	w.idle++
	w.last = nil
	if w.idle < maxIdleDeaths {
		return nil
	}
	return &TargetError{fmt.Sprintf("%d processes in a row died before they ran anything (%v)", w.idle, p.cmd.ProcessState), steady(p.output.String())}
}

// resume says what to do when a campaign could not go on.
func resume(dir string) string {
	return "the search has stopped; every entry in " + dir + " is complete: free some space or repair it, and start again to resume"
}
