//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An observer has all channels but the archive. They learn from every run, and keep no input.
type observer struct {
	channels []channel
	news     news
}

func newObserver(counters int, n *notes) observer {
	return observer{channels: []channel{
		channelEdges: newEdges(counters, n), channelSet: &values{notes: n}, channelMax: newMaxima(n), channelBins: newItems(n),
	}}
}

// learn makes known what a run has touched, and returns how much of it was new.
func (o *observer) learn(f *feedback.Run) (found finds) {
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

// describe adds to a report what the runs have reached.
func (o *observer) describe(r *wire.Stats) {
	var own wire.Stats
	for _, ch := range o.channels {
		ch.describe(&own)
	}
	counts.Add(r, &own)
}
