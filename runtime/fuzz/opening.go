package fuzz

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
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
	channels []channel
	news     news
}

// openingEvents are enough for the easy faults of etcd/raft (docs/results.md).
const openingEvents = 200000

// newOpening returns one that is over if the search is guided at once. So is a process that
// takes the place of another one: if they die often, none would get any further.
func newOpening(config wire.Config, l ijon.Layout, counters int) opening {
	o := opening{runs: uint64(l.Random)}
	if config.Goal == "" && l.Random == 0 && l.Record > 0 {
		o.events = openingEvents
	}
	if o.on = o.runs+o.events > 0 && !config.AtOnce && config.Restarts == 0; o.on {
		o.channels = newSeen(counters, newNotes(channels{}, config.Goal)).channels[:channelArchive]
	}
	return o
}

// endOpening ends it if it is time. The search then begins as a young one does: with short
// runs, and few second ones.
func (s *search) endOpening() {
	if o := &s.opening; o.on && s.stats.execs >= o.runs && s.stats.events >= o.events {
		o.on, s.total, s.checking = false, 0, 0
	}
}

// glance is look for a run that the opening has made: only the archive has news.
func (s *search) glance(c *candidate) finds {
	all, n := s.opening.learn(&s.feedback), &c.news[channelArchive]
	s.seen.archive.look(&s.feedback, n)
	all[channelArchive] = n.finds
	return all
}

// learn makes known what a run has touched, and returns how much of it was new.
func (o *opening) learn(f *feedback) (found finds) {
	for i, ch := range o.channels {
		o.news.clear()
		ch.look(f, &o.news)
		found[i] = o.news.finds
		for _, t := range o.news.touches {
			ch.learn(t, nil)
		}
	}
	return found
}

// describe adds to a report what the opening has reached, and the search may not have again.
func (o *opening) describe(r *wire.Stats) {
	var own wire.Stats
	for _, ch := range o.channels {
		ch.describe(&own)
	}
	if own.Edges > r.Edges {
		r.Edges = own.Edges
	}
	if own.Values > r.Values {
		r.Values = own.Values
	}
	r.Best = append(r.Best, own.Best...) // the campaign takes the best of each
}
