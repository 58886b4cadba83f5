package fuzz

import (
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/posix"
)

const (
	reportEvery = 100 * time.Millisecond
	whyEvery    = 2 * time.Second
	importEvery = time.Second // and up to ten times that, while nothing comes
	fetchShare  = 50
	clockMin    = 5 * time.Millisecond
	clockMax    = 20 * time.Millisecond
)

// stats are the counts of a search and the times of its reports. Time decides
// when to report and when to read the finds of other workers, nothing else.
type stats struct {
	execs, events                 uint64
	checked, equal                uint64
	known                         uint64 // runs whose failure does not count
	silent                        uint64 // runs that have told nothing
	aside                         wire.Asides
	costly                        uint64
	steps, idle                   uint64
	excused, leftOut, unsimulated string
	workloads                     *wire.Workloads
	every, until                  int // runs between two looks at the clock, and until the next
	looked                        time.Time
	reported, asked               time.Time
	explained                     time.Time
	patience                      time.Duration
	memory                        gauge
	runs                          runCounter
	crosses                       crossLog
}

// heldFor is the time between two looks at whether the campaign lets the search go on.
const heldFor = 5 * time.Millisecond

// tick reports every reportEvery. It waits while the campaign has too many failing runs to examine.
func (s *search) tick() {
	st := &s.stats
	for s.run.shared.Held() && !s.link.stopped() {
		time.Sleep(heldFor)
	}
	if st.until--; st.until > 0 {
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
	s.leaves = s.notes.run >= leakRuns && st.memory.full()
	if now.Sub(st.reported) >= reportEvery {
		st.reported = now
		report := s.report()
		if now.Sub(st.explained) >= whyEvery {
			st.explained = now
			report.Why = s.notes.why()
		}
		s.sendStats(report)
	}
	if st.crosses.due(now) {
		s.sendCrosses(now)
	}
	if s.pool.queue != nil && len(s.queue) == 0 {
		s.fetch(now)
	}
}

// unreaped returns the CPU time of child processes that getrusage does not count yet.
var unreaped = func() time.Duration { return 0 }

// Charge lets a harness that keeps child processes from one run to the next say how much CPU
// time those have used. The function is called between runs.
func Charge(living func() time.Duration) { unreaped = living }

// spent is what the search has cost until now. The caller must send it: no later one has its runs.
func (st *stats) spent() *wire.Spent {
	spent := &wire.Spent{Events: st.events, CPU: unreaped(), Since: st.runs.take()}
	spent.CPU += posix.CPU()
	return spent
}

// fetch lists the finds of other workers. It does so less often while there are none,
// and takes at most one part in fetchShare of the time.
func (s *search) fetch(now time.Time) {
	st := &s.stats
	if now.Sub(st.asked) < st.patience {
		return
	}
	st.asked = now
	files, err := s.pool.fresh()
	if err != nil {
		s.failed, s.ended = err, true
		return
	}
	s.queue = files
	if st.patience *= 2; len(files) > 0 || st.patience < importEvery {
		st.patience = importEvery
	} else if st.patience > 10*importEvery {
		st.patience = 10 * importEvery
	}
	if least := fetchShare * time.Since(now); st.patience < least {
		st.patience = least
	}
}

// finish sends the last report.
func (s *search) finish() {
	s.sendCrosses(time.Now())
	report := s.report()
	report.Done, report.Why = !s.leaves, s.notes.why()
	if s.leaves {
		report.Held = s.stats.memory.held()
	}
	s.sendStats(report)
}

// sendStats sends a report, after the runs that have been set aside since the last.
func (s *search) sendStats(report *wire.Stats) {
	for i := range s.stats.aside {
		s.sendAside(&s.stats.aside[i])
	}
	s.link.send(&wire.Message{Stats: report, Spent: s.stats.spent()})
}

// unstable is what the harness has seen to differ in second runs of its own.
var unstable []string

// Unstable lets a harness that repeats runs itself name something that differed
// between them. Reports list it. Call it during a run.
func Unstable(what string) {
	for _, known := range unstable {
		if known == what {
			return
		}
	}
	unstable = append(unstable, what)
}

func (s *search) report() *wire.Stats {
	report := &wire.Stats{
		Execs:       s.stats.execs,
		Events:      s.stats.events,
		Corpus:      len(s.pool.all),
		Length:      s.sizes[s.lengths.top()],
		Checked:     s.stats.checked,
		Equal:       s.stats.equal,
		Unstable:    s.notes.mostUnstable(),
		Muted:       s.notes.mutedNames(),
		Skipped:     s.notes.skipped(),
		Forgotten:   ijon.Run{}.Forgotten(nil),
		Known:       s.stats.known,
		Silent:      s.stats.silent,
		Costly:      s.stats.costly,
		Steps:       s.stats.steps,
		IdleSteps:   s.stats.idle,
		Excused:     s.stats.excused,
		LeftOut:     s.stats.leftOut,
		Unsimulated: s.stats.unsimulated,
		Workloads:   s.stats.workloads,
		Untested:    !s.skips.tested && s.stats.execs > 0,
		Mutators:    s.maker.Mixture(),
	}
	if (ijon.Run{}).CtxAmbiguous() {
		report.Unstable = append(report.Unstable, "ctx, which several goroutines use at once")
	}
	report.Unstable = append(report.Unstable, unstable...)
	for _, c := range s.seen.channels {
		c.describe(report)
	}
	s.opening.describe(report)
	for c, n := range s.seen.finds {
		if s.guides[c] {
			report.Channels = append(report.Channels, wire.Channel{Name: channelKinds[c].name, Finds: uint64(n)})
		}
	}
	for i, p := range s.arms.parts {
		report.Arms = append(report.Arms, wire.Arm{Name: p.name, Share: s.arms.share(i), Execs: p.execs, Finds: p.finds})
	}
	if s.run.searcher != nil {
		s.run.searcher.Describe(report)
	}
	return report
}
