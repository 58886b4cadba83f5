//go:build go1.27

package worker

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An accountant keeps the account of a worker.
//
// It reads the CPU time after each run of an executor. The run of bytes or nodes may take less time than
// that would. So there it only reads the clock, when the kind of run changes, and divides the CPU time
// of a statement in proportion.
type accountant struct {
	due     wire.Account             // what the next statement has
	dear    map[string]*wire.Outcome // likewise
	dearest wire.Account             // only the dearest runs of this process
	cpu     time.Duration            // of this process and its children, up to which it is booked

	// Of bytes or nodes:
	laps  []wire.Part // the time by the clock that each kind has had since the last statement
	lap   *wire.Part  // that of the latest run, or nil
	since time.Time   // when it began to count
}

// fromCorpus is the kind of a run whose input was read, and not made.
const fromCorpus = "corpus"

func newAccountant() accountant {
	return accountant{dear: map[string]*wire.Outcome{}, cpu: unreaped() + posix.CPU(), since: time.Now()}
}

// used returns the CPU time since its last call.
func (a *accountant) used() time.Duration {
	before := a.cpu
	a.cpu = max(before, unreaped()+posix.CPU())
	return a.cpu - before
}

// charge books some runs of a kind.
func (a *accountant) charge(kind string, cpu time.Duration, runs uint64) {
	if kind == wire.TaskCompare {
		wire.PartOf(&a.due.Tasks, kind).CPU += cpu
		return
	}
	p := wire.PartOf(&a.due.Kinds, kind)
	p.CPU, p.Runs = p.CPU+cpu, p.Runs+runs
}

// book books the run that an executor has just made.
func (a *accountant) book(r *runner, made *Attempt, o *wire.Outcome) {
	ran, cpu := &r.outcome, a.used()
	if ran.Account != nil {
		a.due.Add(ran.Account)
		cpu -= wire.PartOf(&ran.Account.Tasks, wire.TaskCompare).CPU
	}
	if made.Imported {
		ran.Cost.Kind = made.Kind
	}
	a.charge(ran.Cost.Kind, cpu, 1)
	ran.Cost.CPU, ran.Cost.Turns = cpu, probe.Run{}.Work()
	if ran.LeftOut != "" || !a.dearest.IsDear(cpu) {
		return
	}
	dear := wire.DearRun{Cost: ran.Cost, Ended: ending(ran, o), Name: corpus.Name(made.Input)}
	a.dearest.AddRun(dear)
	a.due.AddRun(dear)
	a.dear[dear.Name] = &wire.Outcome{Ending: o.Ending, Key: o.Key, Played: r.executor.Read(made.Input)}
}

// ending says how a run has ended.
func ending(ran *run.Outcome, o *wire.Outcome) string {
	switch {
	case o.Ending != wire.OK:
		return wire.FailedWith + o.Key
	case ran.Withdrawn != nil:
		return string(ran.Withdrawn.Class) + ": " + ran.Withdrawn.Check
	case ran.Overrun != nil && ran.Overrun.Cut:
		return "cut short " + ran.Overrun.Place
	case len(ran.Passed) > 0:
		return string(wire.Known) + ": " + ran.Passed[0].Check
	case ran.Workloads != nil && ran.Workloads.Undecided > 0:
		return "not decided"
	}
	return "no failure"
}

// beginLap counts a run of bytes or nodes that is about to begin.
func (a *accountant) beginLap(kind string) {
	if a.lap == nil || a.lap.Name != kind {
		a.endLap()
		a.lap = wire.PartOf(&a.laps, kind)
	}
	a.lap.Runs++
}

func (a *accountant) endLap() {
	if a.lap != nil {
		now := time.Now()
		a.lap.CPU += now.Sub(a.since)
		a.lap, a.since = nil, now
	}
}

// bookLaps divides the CPU time since the last statement among the runs of bytes or nodes.
func (a *accountant) bookLaps() {
	if a.endLap(); len(a.laps) == 0 {
		return
	}
	all, cpu := 1.0, float64(a.used()) // all is not 0, however coarse the clock is
	for _, lap := range a.laps {
		all += float64(lap.CPU)
	}
	for _, lap := range a.laps {
		a.charge(lap.Name, time.Duration(cpu*float64(lap.CPU)/all), lap.Runs)
	}
	a.laps = a.laps[:0]
}

// statement returns what has been booked since its last call.
func (a *accountant) statement() *wire.Statement {
	a.bookLaps()
	due, dear := a.due, a.dear
	a.due, a.dear = wire.Account{}, map[string]*wire.Outcome{}
	return &wire.Statement{Account: &due, Dear: dear}
}
