//go:build go1.27

package probe

import "sync/atomic"

// Run is the worker's view: the feedback of the last run, and what later runs should
// record. Harnesses do not need it. Methods that take a buf append to it.
type Run struct{}

// Enable switches the annotation calls on, for the life of the process. An
// engine calls it before its first run. After [Remote] it switches on only [Step].
func Enable() {
	Items() // are known from the first hit on
	stopCoverDir()
	on, counting = !remote.on, !remote.on
}

// Begin starts a run: it clears what the run before it touched. The seed
// drives Rand until the harness calls Seed. Counters are the worker's to clear.
func Begin(seed uint64) {
	clearFeedback()
	event.Store(0)
	failure.clear()
	work = 0
	Seed(seed)
}

// clearFeedback forgets what a run left in memory, except the edge counters.
func clearFeedback() {
	for _, m := range maps {
		m.clear()
	}
	for _, p := range memory {
		p.clear()
	}
	program.forget()
	unchecked.Store(nil)
	clearContext()
	clearOperands()
}

// End closes the run that Begin started.
func End() {
	pairUp()
	snapshots.at, snapshots.from, snapshots.hasty = 0, nil, false
}

// Touched appends what the run has touched of a map.
func (Run) Touched(m Map, buf []Touch) []Touch { return maps[m].read(buf) }

// Add merges feedback from another process of the system under test into the run. The
// first addition of an element determines its event. Annotations that only the other
// process declared are ignored.
func (Run) Add(m Map, t Touch) { maps[m].add(t) }

// GuidingCounters returns those of [Counters] that guide the search of a cluster. The others are in
// packages that nobody has asked to instrument.
func (Run) GuidingCounters() []byte { return Counters()[injected.Unguiding:] }

// work is what SetWork has said of the run.
var work uint64

// SetWork reports the cost of the run when its number of events is a poor measure. The
// unit is arbitrary but must be deterministic.
func (Run) SetWork(n uint64) { work = n }

// Work returns the value set by SetWork, or 0.
func (Run) Work() uint64 { return work }

// skips counts the visits of each annotation that a panic skipped.
var skips [maxIDs]atomic.Uint32

// Skipped returns how many visits to an annotation were skipped in this process
// because its expression panicked.
func (Run) Skipped(id ID) uint32 { return skips[id].Load() }

// skipped lists the annotations that have a skipped visit.
var skipped list

// AllSkipped yields the annotations for which [Run.Skipped] is not 0.
func (Run) AllSkipped(yield func(ID) bool) {
	for id := range skipped.all { // an element that is being added is still 0
		if skips[id].Load() > 0 && !yield(ID(id)) {
			return
		}
	}
}
