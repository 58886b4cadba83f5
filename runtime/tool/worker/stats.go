//go:build go1.27

package worker

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/background"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const (
	reportEvery = 250 * time.Millisecond
	whyEvery    = 2 * time.Second
	importEvery = time.Second // and up to ten times that, while nothing comes
	fetchShare  = 50
	clockMin    = 5 * time.Millisecond
	clockMax    = 20 * time.Millisecond
)

// Reports list all annotations and items. With more than listedPerPause of those, the pauses grow in proportion, so that
// the share of reports in the time of a search does not.
const listedPerPause = 1000

// pause returns the time between two reports that usually have d between them.
func pause(d time.Duration) time.Duration {
	return max(d, d*time.Duration(len(probe.Annotations())+len(probe.Items()))/listedPerPause)
}

// stats are the times of a worker's reports, and what the next ones are to say. Time decides when to
// report and when to read the finds of other workers, nothing else.
type stats struct {
	every, until    int // runs between two looks at the clock, and until the next
	looked          time.Time
	reported, asked time.Time
	explained       time.Time
	patience        time.Duration
	memory          gauge
	aside           wire.Asides
	runs            runCounter
	crosses         crossLog
}

// pausedFor is the time between two looks at whether the campaign lets the search go on.
const pausedFor = 5 * time.Millisecond

// tick reports every reportEvery. It waits while the campaign has too many failing runs to examine.
func (w *Worker) tick() {
	st := &w.stats
	for w.run.shared.Paused() && !w.link.stopped() {
		time.Sleep(pausedFor)
	}
	st.until--
	if st.until > 0 {
		return
	}
	now := time.Now()
	switch passed := now.Sub(st.looked); {
	case passed < clockMin && st.every < 1<<16:
		st.every = 2*st.every + 1
	case passed > clockMax:
		st.every /= 2
	}
	st.looked, st.until = now, st.every
	w.leaves = w.made >= leakRuns && (st.memory.full() || w.leaksFiles())
	if now.Sub(st.reported) >= pause(reportEvery) {
		st.reported = now
		report := w.report()
		if now.Sub(st.explained) >= pause(whyEvery) {
			st.explained = now
			report.Why = w.Notes.Why()
		}
		w.sendStats(report)
	}
	if st.crosses.due(now) {
		w.sendCrosses(now)
	}
	if w.Store.queue != nil && len(w.Store.unread) == 0 {
		w.fetch(now)
	}
}

// unreaped returns the CPU time of child processes that getrusage does not count yet.
var unreaped = func() time.Duration { return 0 }

// Charge lets a harness that keeps child processes from one run to the next say how much CPU
// time those have used. The function is called between runs.
func Charge(living func() time.Duration) { unreaped = living }

// spent is what the search has cost until now. The caller must send it: no later one has its runs.
func (w *Worker) spent() *wire.Spent {
	return &wire.Spent{Events: w.Counts.Events, CPU: unreaped() + posix.CPU(), Since: w.stats.runs.take()}
}

// fetch lists the finds of other workers. It does so less often while there are none,
// and takes at most one part in fetchShare of the time.
func (w *Worker) fetch(now time.Time) {
	st := &w.stats
	if now.Sub(st.asked) < st.patience {
		return
	}
	st.asked = now
	w.AbortOn(w.Store.list())
	if len(w.Store.unread) > 0 {
		st.patience = 0
	}
	st.patience = max(importEvery, min(2*st.patience, 10*importEvery), fetchShare*time.Since(now))
}

// finish sends the last report.
func (w *Worker) finish() {
	w.sendCrosses(time.Now())
	report := w.report()
	report.Done, report.Why = !w.leaves, w.Notes.Why()
	if w.leaves && w.leaksFiles() {
		report.LeftFiles = true
	} else if w.leaves {
		report.Held = w.stats.memory.held()
	}
	w.sendStats(report)
}

// sendStats sends a report, after the runs that have been set aside since the last, and then a statement.
func (w *Worker) sendStats(report *wire.Stats) {
	for i := range w.stats.aside {
		w.sendAside(&w.stats.aside[i])
	}
	w.sendFunnels()
	w.link.send(&wire.Message{Stats: report, Spent: w.spent()})
	if n := w.run.nodes; n != nil {
		w.account.due.Add(n.TakeAccount())
	}
	w.link.send(&wire.Message{Statement: w.account.statement()})
}

func (w *Worker) report() *wire.Stats {
	report := w.Counts
	report.Muted, report.Skipped, report.Forgotten = w.Notes.MutedNames(), w.Notes.Skipped(), probe.Run{}.Forgotten(nil)
	report.Unstable = w.Notes.MostUnstable()
	if (probe.Run{}).CtxAmbiguous() {
		report.Unstable = append(report.Unstable, "ctx, which several goroutines use at once")
	}
	if w.run.executor == nil { // in a cluster, the simulator makes them deterministic
		report.Hazards = background.Causes(len(report.Unstable) > 0)
	}
	w.driver.Describe(&report)
	return &report
}
