//go:build go1.27

package worker

import (
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// It takes binTime to list a bin, and the crosses can have 100,000. So the pause between two messages is
// crossesPause, plus crossesShare times that work. A process that dies loses the counts of one pause.
const (
	crossesPause = time.Second
	crossesShare = 100
	binTime      = 300 * time.Nanosecond
)

// A crossLog remembers what the campaign has been told about the crosses. A message has only what
// has changed, so the campaign adds up all messages and needs to know nothing about processes.
type crossLog struct {
	next time.Time
	sent map[crossRow][]wire.CrossBin // the counts at the last message
}

// A crossRow identifies a row among those of all crosses.
type crossRow struct{ cross, row string }

// due reports whether it is time for a message.
func (l *crossLog) due(now time.Time) bool { return !now.Before(l.next) }

// pause sets the time of the next message.
func (l *crossLog) pause(now time.Time) {
	bins := 0
	for _, row := range l.sent {
		bins += len(row)
	}
	l.next = now.Add(crossesPause + crossesShare*binTime*time.Duration(bins))
}

// takeChanges returns the bins that are new or have changed since its last call, with the hits and
// tries that they have gained.
func (l *crossLog) takeChanges(crosses []wire.Cross) (changes []wire.Cross) {
	if l.sent == nil {
		l.sent = make(map[crossRow][]wire.CrossBin)
	}
	for _, c := range crosses {
		change := wire.Cross{Name: c.Name, Points: c.Points}
		for _, row := range c.Rows {
			key := crossRow{c.Name, row.Name}
			if bins := changedBins(l.sent[key], row.Bins); len(bins) > 0 {
				change.Rows = append(change.Rows, wire.CrossRow{Name: row.Name, Bins: bins})
			}
			l.sent[key] = row.Bins
		}
		if len(change.Rows) > 0 {
			changes = append(changes, change)
		}
	}
	return changes
}

// changedBins returns the difference between two states of a row.
func changedBins(before, now []wire.CrossBin) (changed []wire.CrossBin) {
	byColumn := make(map[string]wire.CrossBin, len(before))
	for _, b := range before {
		byColumn[b.Column] = b
	}
	for _, b := range now {
		if was, known := byColumn[b.Column]; !known || was != b {
			b.Hits, b.Tries = gain(was.Hits, b.Hits), gain(was.Tries, b.Tries)
			changed = append(changed, b)
		}
	}
	return changed
}

// gain returns by how much a count has grown.
func gain(before, now uint64) uint64 { return now - min(before, now) }

// sendCrosses tells the campaign what has changed in the crosses of the executor's search, if there is one.
func (w *Worker) sendCrosses(now time.Time) {
	if w.run.executor == nil {
		return
	}
	w.stats.crosses.pause(now)
	if changes := w.stats.crosses.takeChanges(w.run.executor.Searcher().Crosses()); len(changes) > 0 {
		w.link.send(&wire.Message{Crosses: &changes, Spent: w.spent()})
	}
}
