//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An opening is the first part of a guided search of schedules. It is random, makes no run
// twice, and only remembers the ways to the situations that it sees.
//
// Most faults are easy, and random runs are the cheapest way to those. Without an aim the
// opening has the same runs as a random search with the same seed, so it finds what that one
// finds, and with the same run.
type opening struct {
	on           bool
	runs, events uint64 // it is over when the search has had both

	// The channels of the search learn only from inputs that it keeps. Those of the opening
	// learn from every run, as in a random search, and the lengths of runs are tuned by them.
	// The archive has no double: it remembers every way.
	observer
}

// openingEvents are enough for the easy faults of etcd/raft.
const openingEvents = 200000

// newOpening returns one that is over if the search is guided at once. So is a process that
// takes the place of another one: if they die often, none would get any further.
func newOpening(config wire.Config, l probe.Layout, counters int) opening {
	o := opening{runs: uint64(l.Random)}
	if config.Goal == "" && l.Random == 0 && l.Record > 0 {
		o.events = openingEvents
	}
	if o.on = o.runs+o.events > 0 && !config.AtOnce && config.Restarts == 0; o.on {
		o.observer = newObserver(counters, newNotes(feedback.NewNotes(config.Goal), channels{}))
	}
	return o
}

// endOpening ends it if it is time. The search then begins as a young one does: with short
// runs, and few second ones.
func (s *search) endOpening() {
	if o := &s.opening; o.on && s.Counts.Execs >= o.runs && s.Counts.Events >= o.events {
		o.on, s.total, s.checking = false, 0, 0
	}
}

// glance is look for a run that the opening has made: only the archive has news.
func (s *search) glance(c *candidate) finds {
	all, n := s.opening.learn(&s.Feedback), &c.news[channelArchive]
	s.seen.archive.look(&s.Feedback, n)
	all[channelArchive] = n.finds
	return all
}
